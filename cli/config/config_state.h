// Converts the server's objects to and from the configuration file format.
#pragma once

#include "cli/config/config_plan.h"
#include "cli/core/named_objects.h"
#include "shared/api/signed_in_user.h"

#include <map>

#include <QHash>
#include <QMap>

namespace sb::cli {

/// Whether to fetch grants, which is optional because there may be many users.
enum class Grants { Skip, Read };

class ConfigState
{
public:
    /// Fetches the server's configuration. The document has no grants unless the caller may read
    /// all of them.
    [[nodiscard]] static ConfigState fetch(Session &session, Grants grants);

    /// Adds the stores to the document. Listing them requires a separate permission.
    void fetchStores(Session &session);

    [[nodiscard]] const ConfigDocument &document() const { return m_document; }

    [[nodiscard]] const api::SignedInUser &caller() const { return m_caller; }

    [[nodiscard]] bool mayListStores() const { return m_mayListStores; }

    /// Ends the command if the server's lists may be incomplete because the caller's grants don't
    /// cover every object.
    void requireFullView() const;

    /// For an emergency role, returns a description of what workflows allow it to do. Otherwise
    /// returns an empty string.
    [[nodiscard]] QString emergencyTextOf(const QString &role) const
    {
        return m_emergencyTexts.value(role);
    }

    /// Returns the built-in objects that must never be deleted, for PlanRules::kept.
    [[nodiscard]] const QStringList &kept() const { return m_kept; }

    /// See PlanRules::leftoverGrants. They're kept out of the document, because an exported file
    /// would grant them permanently.
    [[nodiscard]] const QJsonArray &leftoverGrants() const { return m_leftoverGrants; }

    /// Maps the `joined` type and alias of each store to its current name. Empty until
    /// `fetchStores` is called.
    [[nodiscard]] const QMap<QString, QString> &storeAliases() const { return m_storeAliases; }

    /// Maps Argo CD endpoint names to IDs.
    [[nodiscard]] const QHash<QString, QString> &endpoints() const { return m_endpoints; }

    /// Maps users' email addresses to IDs. Empty without Grants::Read.
    [[nodiscard]] const QHash<QString, QString> &users() const { return m_users; }

    /// Returns `wanted` with its names normalized to match the server: project IDs and store
    /// aliases become names, and accents use the server's Unicode form.
    [[nodiscard]] ConfigDocument named(ConfigDocument wanted) const;

    /// Returns the object's ID, or an empty string if it's unknown.
    [[nodiscard]] QString idOf(StepObject object, const QString &name) const;
    void remember(StepObject object, const QString &name, const QString &id);

    /// Converts an object from the server to the file format, which steps also use.
    [[nodiscard]] QJsonObject fromServer(StepObject object, const QJsonObject &given) const;
    /// Converts a step's object to a request body, replacing names with IDs.
    [[nodiscard]] QJsonObject toServer(StepObject object, const QJsonObject &wanted) const;

private:
    [[nodiscard]] QString nameOf(StepObject object, const QString &id) const;
    /// Replaces the selector's project ID with the project's name, if that is known.
    [[nodiscard]] QJsonObject named(QJsonObject selector) const;
    /// Replaces the selector's project name with the project's ID.
    [[nodiscard]] QJsonObject withIds(QJsonObject selector) const;
    [[nodiscard]] QJsonObject mappingFrom(const QJsonObject &given) const;
    void fetchCaller(Session &session);
    void fetchMappings(Session &session);
    void fetchGrants(Session &session);
    void fetchGroupRoles(Session &session);
    void rememberAll(StepObject object, const QJsonArray &list);

    api::SignedInUser m_caller;
    bool m_mayListUsers = false;
    bool m_mayListStores = false;
    ConfigDocument m_document;
    QStringList m_kept;
    QHash<QString, QString> m_emergencyTexts;
    QJsonArray m_leftoverGrants;
    /// Keys are `noun:name` in m_ids and `noun:id` in m_names.
    QHash<QString, QString> m_ids;
    QHash<QString, QString> m_names;
    QHash<QString, QString> m_endpoints;
    QHash<QString, QString> m_users;
    QMap<QString, QString> m_storeAliases;
    /// Maps user IDs to email addresses.
    QHash<QString, QString> m_emails;
};

} // namespace sb::cli
