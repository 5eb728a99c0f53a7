// Folders of secrets, in stores where a secret is usually a single value. A folder works like one
// secret with keys: each key means one secret directly in it.
#pragma once

#include "cli/requests/request_targets.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/secret_name.h"

namespace sb::cli {

struct Folder
{
    /// As typed, such as `/shop/prod/` or `eu:prod-*`.
    QString name = {};
    /// The typed name. Its path is what the names in the folder start with.
    api::NameParts typed = {};
    QString providerType = {};
    /// Empty for the unnamed store.
    QString store = {};
    /// False if the folder may have secrets that the caller can't list.
    bool isVisible = false;
    /// The known secrets directly in the folder.
    std::vector<api::DiscoveredSecret> secrets = {};

    /// Returns the rest of the secret's name.
    [[nodiscard]] QString keyOf(const api::DiscoveredSecret &secret) const
    {
        return secret.secretRef.mid(typed.path.size());
    }
};

/// Returns the form in which keys are compared, and which variables get: `DB_USER` for `db-user`.
[[nodiscard]] QString upperCaseForm(QString key);

/// Returns nullopt if the name doesn't mean a folder. Ends the command if it could mean a folder in
/// more than one store. Only calls the server for a name that ends like a folder.
[[nodiscard]] std::optional<Folder> findFolder(Session &session, const Invocation &given,
                                               const QString &name);

/// Returns the folder that a missing parameter's name probably means, or nothing: `/shop/prod/` for
/// `/shop/prod`, `shop/prod/` or `/shop/prod/*`.
[[nodiscard]] QString intendedFolder(Session &session, const RequestTarget &target);

/// Returns the command's arguments `key`. Ends the command unless each matches a known secret,
/// because any other word may be a value.
[[nodiscard]] QStringList keyArgumentsIn(Session &session, const Folder &folder,
                                         const Invocation &given);

/// Returns the key of every known secret, and says how old that knowledge is. Ends the command if
/// there is none.
[[nodiscard]] QStringList allKeysIn(const Folder &folder);

/// Returns a request for each key, with what the options say. A key that matches no known secret
/// keeps its spelling. Ends the command if a key matches several secrets, or two keys mean the same
/// one.
[[nodiscard]] RequestTargets targetsIn(Session &session, const Invocation &given,
                                       const Folder &folder, const QStringList &keys);

/// Ends the command if one of these options is given.
void refuseForFolder(const Invocation &given, const QStringList &options);

} // namespace sb::cli
