// Finds the keys that belong to an input method, such as a Backspace that corrects unfinished pinyin. On X11, GLFW
// reports those like any others, and they would also edit the finished text. It does not report a composition either,
// but there is one if a key that should have typed a character has not.
#pragma once

namespace app {

class Composition {
  public:
    // Call for each press and repeat of a key in a text field. Returns whether the input method has taken it.
    bool takes_key(int glfw_key, int glfw_modifiers, double seconds);
    // Call when a character arrives, and when the user leaves the field or clicks.
    void end() { length_ = 0; }

  private:
    int length_ = 0;        // the keys that have typed nothing yet, less those that Backspace has taken back
    double start_time_ = 0; // of the first of them
};

} // namespace app
