#pragma once

namespace sb::console {

/// False while the clipboard can be neither read nor cleared. On Windows, that is so while the
/// session is locked, or while another program has opened the clipboard.
[[nodiscard]] bool isClipboardAccessible();

/// Returns false if the clipboard is not accessible.
[[nodiscard]] bool clearClipboard();

} // namespace sb::console
