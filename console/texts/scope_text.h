// Text for the scopes of grants and the selectors of policies and mappings.
#pragma once

#include "shared/api/explanation.h"

#include <functional>

#include <QUuid>

namespace sb::console {

/// Returns the name for an id, or the id itself when the name is unknown.
using NameOf = std::function<QString(const QUuid &)>;

/// Returns the types of environments, each as its label and its word in the API.
[[nodiscard]] std::vector<std::pair<QString, QString>> stages();
/// Returns the label of a type of environments. A newer server may have other types.
[[nodiscard]] QString labelOfStage(const QString &type);

/// Returns the label of a key: `Environment`, `Path begins with`.
[[nodiscard]] QString labelOfBound(const QString &key);
/// Returns the value as users read it: a project's name, or `write` for a patch.
[[nodiscard]] QString valueOfBound(const QString &key, const QString &value, const NameOf &nameOf);
/// Returns e.g. `Environment: prod, Provider: vault`, or `Everything` without bounds.
[[nodiscard]] QString boundsText(const api::Scope &bounds, const NameOf &nameOf);
/// Returns why a policy does not match, e.g. `Environment: staging, not prod`. The value of the
/// request comes first.
[[nodiscard]] QString differenceText(const api::SelectorMismatch &mismatch, const NameOf &nameOf);

} // namespace sb::console
