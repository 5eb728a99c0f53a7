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
    /// For the store `default`, the store names that policies or targets for its type refer to but
    /// that don't exist. Empty for other stores.
    QStringList unknownNames = {};
};

/// Returns a note about problems with the store's name, or an empty string if there are none.
[[nodiscard]] QString nameNoteOf(const NamingFacts &facts);

// The following functions return the note for an agent that reports a store of `type` as `name`.
// `store` is that store's current name on the server.

/// The agent gets no jobs for the reported store, because it is assigned to the stores in
/// `expected`.
[[nodiscard]] QString wrongNameNote(const QString &type, const QString &name,
                                    const QStringList &expected);
/// The agent gets no jobs, because its scope has no names and it doesn't report the store `other`.
[[nodiscard]] QString secondStoreNote(const QString &type, const QString &name,
                                      const QString &other);
/// The agent gets no jobs, because `name` is an alias of a store that the agent has never served.
[[nodiscard]] QString foreignAliasNote(const QString &type, const QString &name,
                                       const QString &store);
/// The agent gets no jobs, because the agent also reports `store` under another name.
[[nodiscard]] QString displacedNameNote(const QString &type, const QString &name,
                                        const QString &store);
/// The agent serves `store`, even though no store is called `name`.
[[nodiscard]] QString unknownNameNote(const QString &type, const QString &name,
                                      const QString &store);
/// The agent serves `store` only because that is the only name in its scope.
[[nodiscard]] QString missingNameNote(const QString &type, const QString &store);

} // namespace sb::domain
