# raftarium film: a film of a run or of beats of a lesson, recorded with ffmpeg.
source "$(dirname "$0")/expectations.bash"
file=$scenarios/first-election.json

# Fedora's ffmpeg has no x264, and has a working OpenH264 only if that is installed too.
h264=
for encoder in libopenh264 libx264; do
    if ffmpeg -nostdin -v quiet -f lavfi -i color=size=64x64 -frames:v 1 -c:v $encoder -f null -; then h264=$encoder; fi
done

if [[ -n $h264 ]]; then
    expect 0 film "$file" --from 150 --to 180 --speed 1/20 --size 640x360 --out a.mp4
    [[ $(head -c 8 a.mp4 | tail -c 4) == ftyp ]] || fail "a.mp4 is no MP4"
fi
expect 0 film "$file" --to 50 --speed 0.1 --size 640x360 --theme dark --lang zh --out a.gif
[[ $(head -c 4 a.gif) == GIF8 ]] || fail "a.gif is no GIF"
expect 0 film walkthrough --beats 1-2 --size 640x360 --out a.webm
[[ $(head -c 4 a.webm | od -An -tx1) == " 1a 45 df a3" ]] || fail "a.webm is no WebM"
[[ -z $(ls -A | grep "^\.raftarium-") ]] || fail "an unfinished film is left"
expect 1 film "$source/tests/compatibility/1/lesson-unsound.json" --beats 1 --size 320x240 --speed 4 --out unsound.gif
has .err "lesson-unsound.json: "
has unsound.gif GIF8

refused "command line: film needs --to or --beats" film "$file" --out a.mp4
refused "--to: is not after --from" film "$file" --from 50 --to 50 --out a.mp4
refused '--out: "a.avi" is not understood, expected a name that ends in .mp4, .webm or .gif' film "$file" --to 50 --out a.avi
refused '--speed: "fast" is not understood' film "$file" --to 50 --speed fast --out a.mp4
refused '--beats: "3-2" is not understood' film walkthrough --beats 3-2 --out a.mp4
refused "walkthrough: --beats: is 999, expected a step of the lesson" film walkthrough --beats 1-999 --out a.mp4
refused '--size: "641x360" is not understood, expected even numbers' film "$file" --to 50 --size 641x360 --out a.mp4
PATH=/nowhere "$program" film "$file" --to 50 --out b.mp4 2>.err && fail "a film without ffmpeg"
has .err "raftarium: b.mp4: film: ffmpeg is missing, expected it for films: install the package ffmpeg"
[[ ! -e b.mp4 ]] || fail "a film that failed has left a file"

# A film that does not fit leaves the old one as it was. These are so short that only ffmpeg's last write fails.
short=(film "$file" --to 1 --size 320x240)
for name in ${h264:+a.mp4} a.webm a.gif; do
    cp "$name" old
    (ulimit -f 1 && MESA_SHADER_CACHE_DISABLE=true exec "$program" "${short[@]}" --out "$name") 2>.err
    [[ $? == 2 ]] || fail "$name did not fit, but is reported as saved"
    has .err "raftarium: $name: film: File too large, expected a file that can be written"
    same "$name" old
done

# Plays an ffmpeg that lacks the encoders in $LACKS. The encoder that works here takes the place of OpenH264.
mkdir bin
cat >bin/ffmpeg <<END
#!/usr/bin/env bash
for encoder in \$LACKS; do [[ " \$* " != *" \$encoder "* ]] || exit 1; done
exec "$(command -v ffmpeg)" "\${@/libopenh264/$h264}"
END
chmod +x bin/ffmpeg
if [[ -n $h264 ]]; then
    LACKS=libx264 PATH=$PWD/bin:$PATH expect 0 "${short[@]}" --out c.mp4
    has c.mp4 avcC
fi
LACKS="libx264 libopenh264" PATH=$PWD/bin:$PATH refused \
    "d.mp4: film: ffmpeg cannot encode H.264, expected libx264 or libopenh264, or a name that ends in .webm" \
    "${short[@]}" --out d.mp4
finish
