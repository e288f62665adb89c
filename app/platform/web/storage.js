// Keeps the program's files between visits. While the page is open they are in memory, in the folder `home`; a database
// of the browser holds a copy. Each tab and frame has its own files in memory, so it reads the database before it writes,
// lets the program merge a file that both sides have changed, and then notifies the others.
"use strict";

const home = "/raftarium"; // the program's HOME

const storage = (() => {
  const kDatabase = "raftarium", kFiles = "files";
  const kRetryDelay = 2000; // ms
  const below = (folder, path) => path.slice(folder.length + 1);

  const result_of = (request) => new Promise((done, fail) => {
    request.onsuccess = () => done(request.result);
    request.onerror = () => fail(request.error);
  });
  const end_of = (transaction) => new Promise((done, fail) => {
    transaction.oncomplete = done;
    transaction.onabort = () => fail(transaction.error);
  });

  let database = null;
  function close_database() {
    database?.close();
    database = null;
  }
  async function open_database() {
    if (database) return database;
    const opening = indexedDB.open(kDatabase, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(kFiles);
    database = await result_of(opening);
    database.onclose = () => { database = null; };
    database.onversionchange = close_database; // a later version of the page needs it
    return database;
  }

  // Calls `operation` with the files in the database, and returns its result when all changes are stored.
  async function access(mode, operation) {
    for (let tries = 1; ; ++tries) {
      try {
        const transaction = (await open_database()).transaction(kFiles, mode);
        const [result] = await Promise.all([operation(transaction.objectStore(kFiles)), end_of(transaction)]);
        return result;
      } catch (problem) {
        // Browsers may close the connection of a page in the background, and do not always say so.
        close_database();
        if (tries === 2) throw problem;
      }
    }
  }

  const entries_of = async (files, range) => {
    const [paths, entries] = await Promise.all([result_of(files.getAllKeys(range)), result_of(files.getAll(range))]);
    return paths.map((path, i) => [path, entries[i]]);
  };

  // Earlier versions kept their files in Emscripten's default folder, which other programs of the same site use as well.
  // The files there stay as they are.
  async function files_of_earlier_versions() {
    const folder = "/home/web_user";
    const opening = indexedDB.open(folder);
    opening.onupgradeneeded = () => opening.transaction.abort(); // there is no such database: do not create it
    const old = await result_of(opening).catch(() => null);
    if (!old) return [];
    try {
      if (!old.objectStoreNames.contains("FILE_DATA")) return [];
      const files = old.transaction("FILE_DATA").objectStore("FILE_DATA");
      const found = await Promise.all(["/.config/raftarium/", "/.local/state/raftarium/"].map((ours) =>
        entries_of(files, IDBKeyRange.bound(folder + ours, folder + ours + "\uffff"))));
      return found.flat().filter(([, entry]) => entry.contents).map(([path, entry]) => [below(folder, path), entry]);
    } finally {
      old.close();
    }
  }

  // Start reading while the program loads, because the browser is slow to answer.
  const reading = access("readonly", (files) => entries_of(files)).then(async (files) =>
    ({ is_new: !files.length, files: files.length ? files : await files_of_earlier_versions() }));
  reading.catch(() => {}); // load() reports it

  // --- The files in memory. An entry is { contents, timestamp }, and undefined stands for a missing file. ---

  let FS = null;
  const files_in = (folder) => FS.readdir(folder).filter((name) => name !== "." && name !== "..").flatMap((name) => {
    const path = folder + "/" + name;
    return FS.isDir(FS.stat(path).mode) ? files_in(path) : [path];
  });
  const status_of = (name) => (FS.analyzePath(home + "/" + name).exists ? FS.stat(home + "/" + name) : undefined);
  // The program either replaces a file or appends to it, so this reveals every change.
  function version_of(name) {
    const status = status_of(name);
    return status && `${status.ino} ${status.size} ${status.mtime.getTime()}`;
  }
  function read_entry(name) {
    const status = status_of(name);
    return status && { contents: FS.readFile(home + "/" + name), timestamp: status.mtime };
  }
  function write_entry(name, entry) {
    const path = home + "/" + name;
    if (status_of(name)) FS.unlink(path); // the program notices a new inode, even if the size and the time are the same
    if (!entry) return;
    FS.mkdirTree(path.slice(0, path.lastIndexOf("/")));
    FS.writeFile(path, entry.contents);
    FS.utime(path, Number(entry.timestamp), Number(entry.timestamp));
  }

  // --- Synchronizing them with the database ---

  // For each name: the entry that this page has last seen in the database, and the version of the file in memory that
  // equals that entry.
  const known = new Map();
  const all_names = () => [...new Set([...files_in(home).map((path) => below(home, path)), ...known.keys()])];
  const has_own_change = (name) => version_of(name) !== known.get(name)?.version;
  const is_same = (a, b) => (a && b ? indexedDB.cmp(a.contents, b.contents) === 0 : a === b);
  const text_of = (entry) => new TextDecoder().decode(entry?.contents);

  let program = null; // see connect()
  let is_loaded = false, is_failing = false, is_busy = false, may_be_outdated = false;
  let other_pages = null;
  try {
    other_pages = new BroadcastChannel(kDatabase);
  } catch { /* Firefox refuses a channel if cookies are blocked */ }

  async function load(file_system) {
    FS = file_system;
    FS.mkdirTree(home);
    try {
      const { is_new, files } = await reading;
      for (const [name, entry] of files) {
        write_entry(name, entry);
        if (!is_new) known.set(name, { entry, version: version_of(name) });
      }
      is_loaded = true;
    } catch {
      is_failing = true;
    }
  }

  // Adopts what another page has stored. If this page has changed the file too and it cannot be merged, this page wins.
  function adopt(name, stored) {
    if (!has_own_change(name)) {
      write_entry(name, stored);
      known.set(name, { entry: stored, version: version_of(name) });
      return;
    }
    const merged = program.merge(home + "/" + name, ...[known.get(name)?.entry, read_entry(name), stored].map(text_of));
    if (merged) write_entry(name, { contents: new TextEncoder().encode(merged), timestamp: new Date() });
    known.set(name, { entry: stored, version: "" }); // no file has this version, so the file counts as changed
  }

  // Runs in one transaction, so no other page writes in between. Returns the new members of `known`.
  async function exchange(files, reads_all) {
    const stored_names = await result_of(files.getAllKeys());
    if (!stored_names.length) known.clear(); // the browser has deleted everything, so store it again
    const names = reads_all ? [...new Set([...all_names(), ...stored_names])] : all_names().filter(has_own_change);
    const stored = await Promise.all(names.map((name) => result_of(files.get(name))));
    const written = new Map();
    let has_adopted = false;
    names.forEach((name, i) => {
      if (!is_same(stored[i], known.get(name)?.entry)) {
        adopt(name, stored[i]);
        has_adopted = true;
      }
      if (!has_own_change(name)) return;
      const entry = read_entry(name);
      if (entry) files.put(entry, name);
      else files.delete(name);
      written.set(name, { entry, version: version_of(name) });
    });
    if (has_adopted) program.update(is_failing); // only now, because a renamed file arrives as two changes
    return written;
  }

  function set_failing(fails) {
    if (fails === is_failing) return;
    is_failing = fails;
    program.update(is_failing);
  }

  async function sync() {
    if (!is_loaded || !program || is_busy) return;
    is_busy = true;
    while (may_be_outdated || all_names().some(has_own_change)) {
      const reads_all = may_be_outdated;
      may_be_outdated = false;
      try {
        const written = await access("readwrite", (files) => exchange(files, reads_all));
        written.forEach((file, name) => known.set(name, file));
        if (written.size) other_pages?.postMessage("changed");
        set_failing(false);
      } catch {
        may_be_outdated = true;
        set_failing(true);
        await new Promise((done) => setTimeout(done, kRetryDelay));
      }
    }
    is_busy = false;
  }

  function refresh() {
    may_be_outdated = true;
    sync();
  }

  function connect(callbacks) {
    program = callbacks;
    program.update(is_failing);
    if (other_pages) other_pages.onmessage = refresh;
    // A browser may deliver no messages to a tab in the background, or between files that are opened from the disk.
    for (const type of ["focus", "visibilitychange"]) addEventListener(type, refresh);
    refresh();
  }

  return {
    // Reads the stored files. If that fails, nothing is written either, so that what is stored stays as it is.
    load,
    // Call when the program runs. `merge(path, base, own, stored)` returns the merged text, or "" if that file cannot be
    // merged. `update(is_failing)` is called when files have arrived, and when storing begins or ceases to fail.
    connect,
    // Call after each frame. Stores the files that have changed, and keeps trying if that fails.
    sync,
    is_failing: () => is_failing,
    // Asks the browser not to delete the files. Firefox asks the user in turn, so this waits until there is homework to lose.
    async persist() {
      try {
        await navigator.storage?.persist?.();
      } catch { /* the browser keeps nothing */ }
    },
  };
})();
