// What an administrator should know about the name of a store.
#pragma once

#include <QStringList>

namespace sb::domain {

struct NamingFacts
{
    /// The store has no agents, and a policy, target or grant uses one of the store's names.
    bool isInRules = false;
    /// The store has no agents, and another store of its type may be the same store under a new
    /// name.
    bool mayHaveSuccessor = false;
    /// Only for a store without a name: the store names that policies or targets for its type use,
    /// but that no store has.
    QStringList unknownNames = {};
};

/// Returns an empty text if all is well.
[[nodiscard]] QString nameNoteOf(const NamingFacts &facts);

/// Returns the note of an agent that takes jobs for any name, while rules name stores.
[[nodiscard]] QString anyNameNote();

// The following functions return the note for an agent that reports a store of `type` as `name`.
// `store` is the name that the store in question has on the server today.

/// The agent gets no jobs, because it is the agent of the stores `expected`.
[[nodiscard]] QString wrongNameNote(const QString &type, const QString &name,
                                    const QStringList &expected);
/// The agent gets no jobs, because `name` is an alias of a store that the agent has never served.
[[nodiscard]] QString foreignAliasNote(const QString &type, const QString &name,
                                       const QString &store);
/// The agent gets no jobs, because the agent also reports `store` under another name.
[[nodiscard]] QString displacedNameNote(const QString &type, const QString &name,
                                        const QString &store);
/// The agent serves `store`, although no store has `name`.
[[nodiscard]] QString unknownNameNote(const QString &type, const QString &name,
                                      const QString &store);
/// The agent serves `store` only because that is the one name in its scope.
[[nodiscard]] QString missingNameNote(const QString &type, const QString &store);

} // namespace sb::domain
