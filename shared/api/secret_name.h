// The one name of a secret: `[STORE:][MOUNT//]PATH`. docs/secrets.md explains it to users. The
// server writes names, because they depend on its stores. A folder is a path that ends with a
// slash, or an empty one.
#pragma once

#include "shared/api/location.h"
#include "shared/core/result.h"

#include <vector>

#include <QHash>

namespace sb::api {

/// What a name says by itself, without percent-encoding.
struct NameParts
{
    /// Only set for `TYPE/STORE:`.
    QString providerType = {};
    /// The name or alias of a store. Without `providerType`, it may also be a type. With it, an
    /// empty text is the store without a name.
    std::optional<QString> store = {};
    std::optional<QString> mount = {};
    QString path = {};

    bool operator==(const NameParts &) const = default;
};

[[nodiscard]] QString writeSecretName(const NameParts &parts);
/// Ignores spaces around the text. Fails with InvalidTarget, also for a part that is longer than a
/// request allows.
[[nodiscard]] core::Result<NameParts> readSecretName(const QString &text);
/// Whether the text is the same as a name and as a path: it has no store, mount or encoding.
[[nodiscard]] bool isPlainPath(const QString &text);

/// What names depend on.
struct NamedStore
{
    QUuid id = {};
    QString providerType = {};
    QString name = {};
    /// An empty one: the store has had no name.
    QStringList aliases = {};
    /// Empty while it is not known.
    QString defaultMount = {};
    /// It keeps its names, so that they mean no other store.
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

/// The words of a search, of which one may have been a name with its store.
struct NameSearch
{
    /// A name has become its path, or `MOUNT/PATH`.
    QStringList words = {};
    std::optional<QString> providerType = {};
    std::optional<QUuid> storeId = {};
};

/// The names on a server with these stores.
class SecretNames
{
public:
    explicit SecretNames(std::vector<NamedStore> stores = {});

    /// Returns the name to print. The location may have an alias. Without a store, it means the
    /// store without a name, and without a mount the default mount.
    [[nodiscard]] QString nameOf(const Location &location) const;
    /// For a request, whose location has the store as it was called then. `storeId` is unset while
    /// the request has no store.
    [[nodiscard]] QString nameOf(Location location, const std::optional<QUuid> &storeId) const;
    /// Leaves out neither store nor mount. For a choice between readings.
    [[nodiscard]] QString longNameOf(const Location &location) const;

    /// Returns the store that a name has, or all that it may mean if it has none or only a type.
    /// Fails with InvalidTarget or ClusterAmbiguous unless the text before the colon has exactly
    /// one meaning.
    [[nodiscard]] core::Result<std::vector<NamedStore>> storesOf(const NameParts &parts) const;

    /// Words that are no names stay as they are.
    [[nodiscard]] NameSearch searchFor(const QStringList &words) const;

private:
    using Stores = std::vector<const NamedStore *>;

    [[nodiscard]] Stores calledBy(const NameParts &parts) const;
    /// An empty type is any. Leaves out forgotten stores.
    [[nodiscard]] Stores ofType(const QString &providerType) const;
    [[nodiscard]] const NamedStore *storeAt(const Location &location) const;
    [[nodiscard]] NameParts longPartsOf(const Location &location, const NamedStore *store) const;

    std::vector<NamedStore> m_stores;
    /// Positions in `m_stores`, by name and alias.
    QMultiHash<QString, std::size_t> m_byName;
    std::size_t m_currentCount = 0;
};

} // namespace sb::api
