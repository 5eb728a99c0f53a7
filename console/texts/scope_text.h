// Text for the scopes of grants and the selectors of policies and mappings.
#pragma once

#include "shared/api/explanation.h"

#include <functional>

#include <QUuid>

namespace sb::console {

/// Returns the name for an id, or the id itself when the name is unknown.
using NameOf = std::function<QString(const QUuid &)>;

/// Returns the environment types, as pairs of label and API name.
[[nodiscard]] std::vector<std::pair<QString, QString>> stages();
/// Returns an environment type's label. An unknown type from a newer server is returned unchanged.
[[nodiscard]] QString labelOfStage(const QString &type);

/// Returns the label for a scope or selector key, e.g. `Environment` or `Path starts with`.
[[nodiscard]] QString labelOfBound(const QString &key);
/// Returns the value as shown to users, e.g. a project's name, or `change` for a patch.
[[nodiscard]] QString valueOfBound(const QString &key, const QString &value, const NameOf &nameOf);
/// Returns e.g. `Environment: prod, Provider: vault`, or `Everything` without bounds.
[[nodiscard]] QString boundsText(const api::Scope &bounds, const NameOf &nameOf);
/// Returns why a policy does not match, e.g. `Environment: staging, not prod`. The value of the
/// request comes first.
[[nodiscard]] QString differenceText(const api::SelectorMismatch &mismatch, const NameOf &nameOf);

} // namespace sb::console
