// Settings for Google Secret Manager (docs/configuration.md).
#pragma once

#include "agent/providers/login_program.h"

#include <QByteArray>
#include <QString>
#include <QStringList>
#include <QUrl>

namespace sb::process {
class SettingSource;
}

namespace sb::agent {

struct GoogleSettings
{
    /// Empty if this agent does not serve the provider `gcp-sm`.
    QString project = {};
    /// Empty for global secrets.
    QString location = {};
    /// Locations of new global secrets. Empty: Google chooses.
    QStringList replicas = {};
    QUrl endpoint = {};
    QByteArray caPem = {};
    /// The login uses this command, or else the file, or else `metadataService`.
    TokenCommand tokenCommand = {};
    QString credentialsFile = {};
    QUrl metadataService = {};
    /// Whether the addresses in that file may begin with `http`.
    bool mayBePlain = false;
};

/// Reads Google's own variables only if the agent serves Google. Other programs may use them here.
[[nodiscard]] GoogleSettings readGoogle(process::SettingSource &settings, bool mayBePlain);

} // namespace sb::agent
