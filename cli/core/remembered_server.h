// Remembers the server of the last interactive login. Only its address is stored, never an option
// that weakens the connection.
#pragma once

#include <QString>
#include <QUrl>

namespace sb::cli {

/// Returns whether a person is reading sbctl's messages, even if standard output is piped.
[[nodiscard]] bool hasPersonAtTerminal();

/// Returns the remembered server, or an empty string if there is none. Ends the command if the file
/// can't be trusted.
[[nodiscard]] QString rememberedServer();
/// Remembers the server, and notifies the user if it changed. A failure only prints a warning.
void rememberServer(const QUrl &server);

} // namespace sb::cli
