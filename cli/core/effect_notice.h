// Shows how a rule change affects secrets, and confirms it if it looks like a mistake.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/confirmation.h"
#include "cli/core/session.h"
#include "shared/api/dry_run.h"
#include "shared/api/effect.h"

#include <QJsonObject>

namespace sb::cli {

/// Adds `--yes` to the options of a command that uses confirmEffect.
[[nodiscard]] std::vector<Option> withEffectOption(std::vector<Option> options = {});

/// Tries the call in a dry run and shows its effect. It's a likely mistake if something gets weaker
/// or leaves production, or if a path looks mistyped. Returns the lines that it showed. Does
/// nothing with `--yes`.
QStringList confirmEffect(Session &session, const Invocation &given, const QByteArray &method,
                          const QString &path, const QJsonObject &body = {});
/// The two halves of confirmEffect. tryChange returns an empty dry run if the server can't try the
/// call. `concern` is about any warnings that the caller has already printed.
[[nodiscard]] api::DryRun tryChange(Session &session, const QByteArray &method, const QString &path,
                                    const QJsonObject &body);
QStringList confirmDryRun(const Invocation &given, const api::DryRun &dryRun, Concern concern);

/// Returns the server's description of who would lose access. If the dry run fails, returns a
/// message about that instead of ending the command, because the change itself may still work.
[[nodiscard]] QStringList lossesOfChange(Session &session, const QByteArray &method,
                                         const QString &path, const QJsonObject &body);

/// Prints to standard error what gets weaker or leaves production, which grants gain secrets, and
/// which paths cover nothing. Skips the lines in `shown`. Paths with PathState::Dead aren't
/// printed, because the server's warnings include them.
void warnOfEffect(const api::Effect &effect, const QStringList &shown = {});
/// Prints the response's `warnings`, then calls warnOfEffect for its `effect`.
void warnOfChange(const QJsonObject &response, const QStringList &shown = {});

/// Like replaceObject, with confirmEffect before it and warnOfChange after it.
QJsonObject replaceRule(Session &session, const Invocation &given, const QString &path,
                        const QJsonObject &body, const QByteArray &entityTag = {});

} // namespace sb::cli
