// Content of a configuration file (docs/configuration-as-code.md): roles, workflows, policies,
// projects with their environments, GitOps mappings, stores, and which users and groups hold which
// role.
#pragma once

#include "cli/config/config_step.h"
#include "shared/core/result.h"

#include <optional>
#include <vector>

#include <QJsonArray>
#include <QJsonObject>
#include <QJsonValue>
#include <QString>

namespace sb::cli {

/// A section that is missing from the file is std::nullopt, and is left unchanged on the server.
/// Objects have all their members filled in, except that an environment may lack `watch`, which
/// leaves it unchanged. Objects refer to each other by name.
struct ConfigDocument
{
    std::optional<QJsonArray> roles = {};
    std::optional<QJsonArray> workflows = {};
    std::optional<QJsonArray> policies = {};
    std::optional<QJsonArray> projects = {};
    /// Mappings are identified by their content, because they have no name and can't be edited
    /// through the API.
    std::optional<QJsonArray> mappings = {};
    /// Each element lists the users who hold a role in one scope.
    std::optional<QJsonArray> grants = {};
    /// Like `grants`, but for identity provider groups.
    std::optional<QJsonArray> groupRoles = {};
    /// A file can't create or delete stores, because they're reported by agents.
    std::optional<QJsonArray> stores = {};

    bool operator==(const ConfigDocument &) const = default;
};

/// One section of a file.
struct ConfigSection
{
    QString name = {};
    StepObject object = StepObject::Role;
    std::optional<QJsonArray> ConfigDocument::*list = nullptr;
};

[[nodiscard]] const std::vector<ConfigSection> &configSections();

/// Converts a parsed file to a document. Fails with InvalidValue and one detail per error: an
/// unknown section or key, a value of the wrong type, or a missing name.
[[nodiscard]] core::Result<ConfigDocument> configFrom(const QJsonValue &file);
/// Returns the object without the keys that have their default value, including in nested lists.
[[nodiscard]] QJsonObject withoutDefaults(StepObject kind, const QJsonObject &object);
/// Returns the keys that the object can have in a file.
[[nodiscard]] QStringList memberNames(StepObject kind);
/// Fills in the missing members of an environment's watch, and sorts its channels. An empty object
/// results in a watch that is turned off.
[[nodiscard]] QJsonObject completeWatch(QJsonObject watch);
/// Returns content that `configFrom` reads back. Members with their default value are omitted.
[[nodiscard]] QJsonObject fileFrom(const ConfigDocument &document);

} // namespace sb::cli
