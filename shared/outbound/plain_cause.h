// Extracts the reason from an error response of a service that issues credentials.
#pragma once

#include <QByteArray>
#include <QString>

namespace sb::outbound {

/// Returns the beginning of a body in plain text, as one printable line. Returns an empty string
/// for JSON, XML and HTML.
[[nodiscard]] QString plainCauseIn(const QByteArray &body);

} // namespace sb::outbound
