// Reads addresses and certificates from the settings of the agent and its stores.
#pragma once

#include "shared/core/error.h"

#include <QSslCertificate>
#include <QString>
#include <QUrl>

namespace sb::process {
class SettingSource;
}

namespace sb::agent {

/// Reads a URL from the setting `name`. It must use https, unless `mayBePlain` also allows http.
[[nodiscard]] QUrl endpointFrom(process::SettingSource &settings, const QString &name,
                                bool isRequired, bool mayBePlain);
[[nodiscard]] QList<QSslCertificate> certificatesFrom(process::SettingSource &settings,
                                                      const QString &name);
/// Returns the text that follows the setting's name in a problem report. A requirement such as
/// `must have a certificate` is used as is. Other errors get the prefix `cannot be used.`
[[nodiscard]] QString validateFile(const core::Error &error);

} // namespace sb::agent
