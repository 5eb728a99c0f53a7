// A secret's canonical name, `[STORE:][MOUNT//]PATH`. docs/secrets.md explains it to users. The
// server generates names, because they depend on which stores it has. A folder is a path that is
// empty or ends with a slash.
#pragma once

#include "shared/api/location.h"
#include "shared/core/result.h"

#include <vector>

#include <QHash>

namespace sb::api {

/// The percent-decoded parts of a name, before they are resolved against any stores.
struct NameParts
{
    /// Only set for `TYPE/STORE:`.
    QString providerType = {};
    /// A store's name or alias. Without `providerType`, it may also be a store type. With
    /// `providerType`, an empty string means the store with the empty alias.
    std::optional<QString> store = {};
    std::optional<QString> mount = {};
    QString path = {};

    bool operator==(const NameParts &) const = default;
};

[[nodiscard]] QString writeSecretName(const NameParts &parts);
/// Parses a name, ignoring surrounding spaces. Fails with InvalidTarget if the name is invalid, or
/// if a part is longer than a request allows.
[[nodiscard]] core::Result<NameParts> readSecretName(const QString &text);
/// True if the text has no store, mount or percent-encoding, so that it means the same whether it's
/// read as a secret name or as a plain path.
[[nodiscard]] bool isPlainPath(const QString &text);

/// The properties of a store that affect secret names.
struct NamedStore
{
    QUuid id = {};
    QString providerType = {};
    QString name = {};
    /// An empty alias means that the store is or once was `default`.
    QStringList aliases = {};
    /// Empty while it is not known.
    QString defaultMount = {};
    /// A forgotten store keeps its names, so that they can't refer to another store.
    bool isForgotten = false;

    bool operator==(const NamedStore &) const = default;

    static constexpr auto fields()
    {
        using S = NamedStore;
        return FieldList{field("id", &S::id).readable(),
                         field("provider_type", &S::providerType).readable(),
                         field("name", &S::name).readable(),
                         field("aliases", &S::aliases).readable(),
                         field("default_mount", &S::defaultMount).readable(),
                         field("is_forgotten", &S::isForgotten).readable()};
    }
};

/// The words of a search, along with the store if one word was a secret name that included it.
struct NameSearch
{
    /// Secret names are replaced by their path, or by `MOUNT/PATH`.
    QStringList words = {};
    std::optional<QString> providerType = {};
    std::optional<QUuid> storeId = {};
};

/// Formats and resolves secret names for a server that has the given stores.
class SecretNames
{
public:
    explicit SecretNames(std::vector<NamedStore> stores = {});

    /// Returns the display name. The location may refer to its store by an alias. A location
    /// without a store means the store `default`, and one without a mount means the default mount.
    [[nodiscard]] QString nameOf(const Location &location) const;
    /// Returns the display name for a request, whose location has the name that the store had at
    /// the time. `storeId` is unset while the request has no store.
    [[nodiscard]] QString nameOf(Location location, const std::optional<QUuid> &storeId) const;
    /// Returns the name without omitting the store or mount. Use it to offer a choice between
    /// interpretations of a name.
    [[nodiscard]] QString longNameOf(const Location &location) const;

    /// Returns the store that the name refers to. If the name has no store or only a store type,
    /// returns all candidates. Fails with InvalidTarget or ClusterAmbiguous unless the text before
    /// the colon has exactly one meaning.
    [[nodiscard]] core::Result<std::vector<NamedStore>> storesOf(const NameParts &parts) const;

    /// Rewrites the search words that are secret names. Other words are left unchanged.
    [[nodiscard]] NameSearch searchFor(const QStringList &words) const;

private:
    using Stores = std::vector<const NamedStore *>;

    [[nodiscard]] Stores calledBy(const NameParts &parts) const;
    /// Returns the stores of this type, or of any type if it's empty. Forgotten stores are
    /// excluded.
    [[nodiscard]] Stores ofType(const QString &providerType) const;
    [[nodiscard]] const NamedStore *storeAt(const Location &location) const;
    [[nodiscard]] NameParts longPartsOf(const Location &location, const NamedStore *store) const;

    std::vector<NamedStore> m_stores;
    /// Positions in `m_stores`, by name and alias.
    QMultiHash<QString, std::size_t> m_byName;
    std::size_t m_currentCount = 0;
};

} // namespace sb::api
