// Converts the server's objects to the form of a configuration file and back.
#pragma once

#include "cli/config/config_plan.h"
#include "cli/core/named_objects.h"
#include "shared/api/signed_in_user.h"

#include <map>

#include <QHash>
#include <QMap>

namespace sb::cli {

/// Whether to read who holds which role. There may be many users.
enum class Grants { Skip, Read };

class ConfigState
{
public:
    /// Reads everything that a configuration file can contain from the server. The document has no
    /// grants if the caller may not read them all.
    [[nodiscard]] static ConfigState fetch(Session &session, Grants grants);

    /// Adds the stores. Their list needs a permission of its own.
    void fetchStores(Session &session);

    [[nodiscard]] const ConfigDocument &document() const { return m_document; }

    [[nodiscard]] const api::SignedInUser &caller() const { return m_caller; }

    [[nodiscard]] bool mayListStores() const { return m_mayListStores; }

    /// Returns a warning if the server may have left objects out of its lists, because the caller's
    /// grants don't cover them. Otherwise returns an empty string.
    [[nodiscard]] QString visibilityWarning() const;

    /// Returns what workflows let the role do if it is an emergency role, or an empty string.
    [[nodiscard]] QString emergencyTextOf(const QString &role) const
    {
        return m_emergencyTexts.value(role);
    }

    /// System rows, in the form that `planOf` expects.
    [[nodiscard]] const QStringList &kept() const { return m_kept; }

    /// See PlanRules. They are not in the document, because a file would grant them for good.
    [[nodiscard]] const QJsonArray &leftoverGrants() const { return m_leftoverGrants; }

    /// Current names of stores, by the `joined` type and alias. Empty before `fetchStores`.
    [[nodiscard]] const QMap<QString, QString> &storeAliases() const { return m_storeAliases; }

    /// Ids of ArgoCD endpoints by name.
    [[nodiscard]] const QHash<QString, QString> &endpoints() const { return m_endpoints; }

    /// Ids of users by e-mail address. Empty without Grants::Read.
    [[nodiscard]] const QHash<QString, QString> &users() const { return m_users; }

    /// Returns the file's document with names as the server has them: projects by name instead of
    /// id, stores by name instead of alias, and accents in the server's form.
    [[nodiscard]] ConfigDocument named(ConfigDocument wanted) const;

    /// Ends the command if the server is too old for a part of the file. Otherwise the other parts
    /// would be applied without it.
    void requireFeatures(const Session &session, const ConfigDocument &wanted) const;

    /// Returns an empty text for an unknown object.
    [[nodiscard]] QString idOf(StepObject object, const QString &name) const;
    void remember(StepObject object, const QString &name, const QString &id);

    /// Converts an object from the server to the form in the file, which steps use.
    [[nodiscard]] QJsonObject fromServer(StepObject object, QJsonObject given) const;
    /// Converts a step's object for a request body. Names become ids.
    [[nodiscard]] QJsonObject toServer(StepObject object, const QJsonObject &wanted) const;

private:
    [[nodiscard]] QString nameOf(StepObject object, const QString &id) const;
    /// Replaces the project's id by its name, if it has one.
    [[nodiscard]] QJsonObject named(QJsonObject selector) const;
    /// Replaces the project's name by its id.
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
    /// E-mail addresses of users by id.
    QHash<QString, QString> m_emails;
    /// Names of members that this server is too old for.
    std::map<StepObject, QStringList> m_later;
};

} // namespace sb::cli
