// A policy only affects paths that start with its prefix, so a change to it can be evaluated on a
// slice: a RuleSet that is complete for one folder and omits most of the rest. The code that
// evaluates rules doesn't know about slices, and must return the same results as for the full rule
// set. tst_folder_slices compares the two.
//
// A folder is any ASCII prefix, and the empty folder contains everything. A policy or target
// overlaps a folder if one of the two prefixes starts with the other, ignoring case.
#pragma once

#include "server/policies/coverage/rule_set.h"

#include <QSet>

namespace sb::domain {

/// Returns the longest folder that contains all of these policies.
[[nodiscard]] QString commonFolder(const std::vector<api::Policy> &policies,
                                   const QSet<QUuid> &ids);

/// Returns a folder that contains every path whose rules may differ, or nullopt if no rules can
/// differ. Only compares policies, workflows and stores.
[[nodiscard]] std::optional<QString> changedFolder(const RuleSet &before, const RuleSet &after);

/// Removes the policies that don't overlap the changed folder. An effect covers every store and
/// mount that any policy mentions, so one policy is kept for each of them.
void sliceForEffect(RuleSet &before, RuleSet &after, const QString &folder);

/// Removes all policies and claims that don't overlap the folder. The lint then only visits paths
/// in and above the folder, for which the slice is complete.
void sliceForLint(RuleSet &rules, const QString &folder);

/// Returns whether a slice's findings about `subjects` are guaranteed to be the same as with the
/// full rule set. `subjects` are policies in the folder.
[[nodiscard]] bool isLintConclusive(const RuleSet &slice, const QString &folder,
                                    const QSet<QUuid> &subjects,
                                    const std::vector<api::LintFinding> &findings);

} // namespace sb::domain
