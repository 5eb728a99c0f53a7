// Folders of secrets, for stores where a secret is usually a single value. A folder behaves like
// one secret with keys, where each key is a secret's path relative to the folder.
#pragma once

#include "cli/requests/submit/request_targets.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/secret_name.h"

namespace sb::cli {

struct Folder
{
    /// As typed, such as `/shop/prod/` or `eu:prod-*`.
    QString name = {};
    /// The parsed `name`. Its path is the prefix that the folder's secrets share.
    api::NameParts typed = {};
    QString providerType = {};
    QString store = {};
    /// False if the folder may have secrets that the caller can't list.
    bool isVisible = false;
    /// The known secrets in the folder and its subfolders.
    std::vector<api::DiscoveredSecret> secrets = {};
    /// If set, a key that is spelled exactly like a secret means that secret, even if others match.
    bool prefersExactNames = false;
    /// If set, a key only matches secrets that have their slashes in the same places.
    bool matchesSlashesExactly = false;

    /// Returns the part of the secret's name after the folder's prefix.
    [[nodiscard]] QString keyOf(const api::DiscoveredSecret &secret) const
    {
        return secret.secretRef.mid(typed.path.size());
    }
};

/// Returns `key` as the store spells it, or unchanged if it matches no known secret. Ends the
/// command if it matches several.
[[nodiscard]] QString storedKeyOf(const Folder &folder, const QString &key);

/// Returns the folder that `name` refers to, or std::nullopt if it isn't a folder. Ends the command
/// if the folder could be in more than one store. Only calls the server if the name ends in `/` or
/// `*`.
[[nodiscard]] std::optional<Folder> findFolder(Session &session, const Invocation &given,
                                               const QString &name);

/// Returns the folder that the user probably meant by a nonexistent parameter's name, or an empty
/// string. For example, returns `/shop/prod/` for `/shop/prod`, `shop/prod/` or `/shop/prod/*`.
[[nodiscard]] QString intendedFolder(Session &session, const RequestTarget &target);

/// Returns the command's `key` arguments. Ends the command unless each matches a known secret,
/// because any other word may be a value.
[[nodiscard]] QStringList keyArgumentsIn(Session &session, const Folder &folder,
                                         const Invocation &given);

/// Returns the keys of all known secrets in the folder, and prints when they were last discovered.
/// Skips and names those without a readable value, unless they're in `named`. Ends the command if
/// none are left.
[[nodiscard]] QStringList allKeysIn(Session &session, const Folder &folder,
                                    const QStringList &named = {});

/// Returns a request for each key, with the options applied. A key that matches no known secret
/// keeps its spelling. Ends the command if a key matches several secrets, or if two keys refer to
/// the same one.
[[nodiscard]] RequestTargets targetsIn(Session &session, const Invocation &given,
                                       const Folder &folder, const QStringList &keys);

/// Ends the command if one of these options is given.
void refuseForFolder(const Invocation &given, const QStringList &options);

} // namespace sb::cli
