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
    /// Replica locations for new global secrets. If empty, Google chooses them.
    QStringList replicas = {};
    QUrl endpoint = {};
    QByteArray caPem = {};
    /// Login methods in order of precedence: the command, the credentials file, the metadata
    /// service.
    TokenCommand tokenCommand = {};
    QString credentialsFile = {};
    QUrl metadataService = {};
    /// Whether the URLs in the credentials file may use plain `http`.
    bool mayBePlain = false;
};

/// Reads the Secret Manager settings. Google's own variables are only read if the agent serves
/// Google, because they may be meant for other programs on this machine.
[[nodiscard]] GoogleSettings readGoogle(process::SettingSource &settings, bool mayBePlain);

} // namespace sb::agent
