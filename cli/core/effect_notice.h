// Tells what a change of rules does to secrets. At a terminal, that comes before the change.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "shared/api/dry_run.h"
#include "shared/api/effect.h"

#include <QJsonObject>

namespace sb::cli {

/// Adds `--yes` to the options of a command that uses confirmEffect.
[[nodiscard]] std::vector<Option> withEffectOption(std::vector<Option> options = {});

/// At a terminal and without `--yes`, tries the call in a dry run and shows its effect. Asks if
/// something gets weaker or leaves production, or if a path looks mistyped, and ends the command
/// after a no. Returns the sentences that it has shown.
QStringList confirmEffect(Session &session, const Invocation &given, const QByteArray &method,
                          const QString &path, const QJsonObject &body = {});
/// The two halves of confirmEffect. The dry run is empty if the server cannot try the call. With
/// `hasWarned`, the user is asked in any case.
[[nodiscard]] api::DryRun tryChange(Session &session, const QByteArray &method, const QString &path,
                                    const QJsonObject &body);
QStringList confirmDryRun(const api::DryRun &dryRun, bool hasWarned);

/// Returns the server's sentences on who would lose access. If the dry run fails, they say that,
/// because the change itself may still work.
[[nodiscard]] QStringList lossesOfChange(Session &session, const QByteArray &method,
                                         const QString &path, const QJsonObject &body);

/// Prints on standard error what gets weaker or leaves production, the grants that gain secrets,
/// and the paths that cover nothing, except for the sentences in `shown`. The server reports dead
/// paths in its warnings.
void warnOfEffect(const api::Effect &effect, const QStringList &shown = {});
/// Prints the response's `warnings`, then calls warnOfEffect for its `effect`.
void warnOfChange(const QJsonObject &response, const QStringList &shown = {});

/// Like replaceObject, with confirmEffect before it and warnOfChange after it.
QJsonObject replaceRule(Session &session, const Invocation &given, const QString &path,
                        const QJsonObject &body, const QByteArray &entityTag = {});

} // namespace sb::cli
