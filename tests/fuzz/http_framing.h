// Qt's HTTP server reads a call after our check. If the two disagreed on where the call ends, Qt
// would run unchecked bytes as a call.
#pragma once

#include <QByteArray>

namespace sb::fuzz {

/// Sends the input to the real server, whole and in pieces. If it begins with a call that our
/// parsers accept, the server must respond at that call's last byte, with its body, and then read
/// the next call. Anything else must reach no handler.
void checkFraming(const QByteArray &input);

} // namespace sb::fuzz
