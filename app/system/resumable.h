// Long work that is written as ordinary loops, but done in steps, so that the window can draw in between. It takes the
// place of a thread, which the page for browsers does not have.
#pragma once

#include <algorithm>
#include <coroutine>
#include <cstddef>
#include <cstdlib>
#include <optional>
#include <utility>

namespace app {

// `co_await Effort{n}` says that work has been done, and pauses if that ends the step. The unit is roughly the work of
// searching one byte of text. It is counted and not timed, so that the same input always takes the same steps.
struct Effort {
    std::size_t amount = 0;
};

inline constexpr Effort kStepEffort{std::size_t{1} << 16U}; // a few milliseconds at most
inline constexpr Effort kRowEffort{1024};                   // for a file, a student or a row of a table

// The part of a coroutine's promise that does not depend on its result.
class ResumableFrame {
  public:
    // Continues where the work has paused, and returns whether it is done.
    bool resume(std::size_t& effort_left) {
        if (callee_ != nullptr && !callee_->resume(effort_left)) return false;
        callee_ = nullptr;
        effort_left_ = &effort_left;
        handle_.resume();
        return handle_.done();
    }

    // Runs the callee at once, and returns whether it is done. Otherwise, resume() continues it first.
    bool call(ResumableFrame& callee) {
        if (!callee.resume(*effort_left_)) callee_ = &callee;
        return callee_ == nullptr;
    }

    // Returns whether the step goes on.
    bool spend(Effort effort) {
        *effort_left_ -= std::min(*effort_left_, effort.amount);
        return *effort_left_ > 0;
    }

    static std::suspend_always initial_suspend() { return {}; }
    static std::suspend_always final_suspend() noexcept { return {}; }
    static void unhandled_exception() { std::abort(); }

  protected:
    void attach(std::coroutine_handle<> handle) { handle_ = handle; }

  private:
    std::coroutine_handle<> handle_;
    ResumableFrame* callee_ = nullptr;
    std::size_t* effort_left_ = nullptr; // of the current step
};

template <class T>
struct ResumableResult {
    std::optional<T> value;
    void return_value(T result) { value.emplace(std::move(result)); }
    T take() { return std::move(*value); }
};

template <>
struct ResumableResult<void> {
    void return_void() {}
    void take() {}
};

// The result of a coroutine that may `co_await` an Effort or another Resumable. Nothing runs before the first step, and
// destroying it cancels the work. What its arguments refer to must stay valid, also `this`.
//
// g++ 12 miscompiles `co_await` in a condition, and beside a temporary aggregate. Give such values a name first.
template <class T = void>
class [[nodiscard]] Resumable {
  public:
    // NOLINTNEXTLINE(readability-identifier-naming): the language looks for this name
    struct promise_type : ResumableFrame, ResumableResult<T> {
        Resumable get_return_object() {
            attach(Handle::from_promise(*this));
            return Resumable(Handle::from_promise(*this));
        }

        auto await_transform(Effort effort) {
            struct Awaiter : std::suspend_always {
                bool goes_on;
                bool await_ready() const { return goes_on; }
            };
            return Awaiter{{}, spend(effort)};
        }

        template <class U>
        auto await_transform(Resumable<U>&& callee) {
            struct Awaiter : std::suspend_always {
                ResumableFrame* caller;
                Resumable<U>* callee;
                bool await_ready() const { return caller->call(callee->handle_.promise()); }
                U await_resume() const { return callee->handle_.promise().take(); }
            };
            return Awaiter{{}, this, &callee};
        }
    };

    Resumable(Resumable&& other) noexcept : handle_(std::exchange(other.handle_, {})) {}
    Resumable& operator=(Resumable other) noexcept {
        std::swap(handle_, other.handle_);
        return *this;
    }
    ~Resumable() {
        if (handle_) handle_.destroy();
    }

    bool is_done() const { return handle_.done(); }
    // Works until the effort is used up, and returns is_done().
    bool step(Effort effort = kStepEffort) { return is_done() || handle_.promise().resume(effort.amount); }
    // Requires is_done().
    auto& result() { return *handle_.promise().value; }
    // Does all that is left in one go.
    T finish() && {
        while (!step()) {
        }
        return handle_.promise().take();
    }

  private:
    template <class>
    friend class Resumable;
    using Handle = std::coroutine_handle<promise_type>;

    explicit Resumable(Handle handle) : handle_(handle) {}

    Handle handle_;
};

// Empties a long list whose elements are slow to destroy.
template <class List>
Resumable<> dispose_of(List& list) {
    for (; !list.empty(); list.pop_back()) {
        co_await Effort{kRowEffort.amount / 8};
    }
}

} // namespace app
