// Values that the requester doesn't know, and that a colleague or someone with a link enters
// instead.
#pragma once

#include "shared/api/value_kinds.h"

namespace sb::api {

inline constexpr qsizetype maxAskNoteLength = 500;

/// The person whom a requester asks to enter a value.
struct ValueAsk
{
    /// A colleague's email address. If empty, the value is entered by whoever receives a link.
    QString email = {};
    /// Instructions for the person who enters the value.
    QString note = {};

    bool operator==(const ValueAsk &) const = default;
};

/// A key of a request whose value somebody else enters.
struct AskedValue
{
    QString keyName = {};
    QString note = {};
    /// These three are empty if the value is requested by link. `name` is set when the value is
    /// entered.
    QUuid userId = {};
    QString email = {};
    QString name = {};
    std::optional<core::Timestamp> enteredAt = {};

    bool operator==(const AskedValue &) const = default;

    [[nodiscard]] bool isByLink() const { return userId.isNull(); }

    static constexpr QLatin1StringView schemaName{"AskedValue"};
    /// The whole list is stored in a single jsonb column.
    static constexpr bool isStoredAsJson = true;

    static constexpr auto fields()
    {
        using A = AskedValue;
        return FieldList{field("key_name", &A::keyName).readable(),
                         field("note", &A::note).readableIfSet(),
                         field("user_id", &A::userId).readableIfSet(),
                         field("email", &A::email).readableIfSet(),
                         field("name", &A::name).readableIfSet(),
                         field("entered_at", &A::enteredAt).readableIfSet()};
    }
};

using AskedValues = std::vector<AskedValue>;

/// Everything about the request that is shown to the person who is asked for a value.
struct WantedValue
{
    QString keyName = {};
    QString note = {};
    QString requesterName = {};
    QString requesterEmail = {};
    core::Timestamp expiresAt = {};
    /// The remaining members are empty for someone with a link. A colleague gets them, because
    /// colleagues need to know where the value goes.
    QUuid requestId = {};
    QString providerType = {};
    QString clusterName = {};
    QString kvMount = {};
    QString effectiveRef = {};
    /// The display name (shared/api/secret_name.h).
    QString secretName = {};
    QString projectName = {};
    QString environment = {};
    /// Set only if the requester has approved access to the key, and can therefore see the value.
    std::optional<bool> requesterHasAccess = {};

    bool operator==(const WantedValue &) const = default;

    [[nodiscard]] QString shownName() const
    {
        return secretName.isEmpty() ? effectiveRef : secretName;
    }

    static constexpr auto fields()
    {
        using W = WantedValue;
        return FieldList{field("request_id", &W::requestId).readableIfSet(),
                         field("key_name", &W::keyName).readable(),
                         field("note", &W::note).readableIfSet(),
                         field("requester_name", &W::requesterName).readable(),
                         field("requester_email", &W::requesterEmail).readable(),
                         field("provider_type", &W::providerType).readableIfSet(),
                         field("cluster_name", &W::clusterName).readableIfSet(),
                         field("kv_mount", &W::kvMount).readableIfSet(),
                         field("effective_ref", &W::effectiveRef).readableIfSet(),
                         field("secret_name", &W::secretName).readableIfSet().computed(),
                         field("project_name", &W::projectName).readableIfSet(),
                         field("environment", &W::environment).readableIfSet(),
                         field("requester_has_access", &W::requesterHasAccess).readableIfSet(),
                         field("expires_at", &W::expiresAt).readable()};
    }
};

/// A single-use link for entering one value.
struct ValueLink
{
    /// The request's ID.
    QUuid id = {};
    QString keyName = {};
    core::Timestamp expiresAt = {};
    /// The raw response that the client received, without the link.
    QJsonObject source = {};

    bool operator==(const ValueLink &) const = default;

    static constexpr QLatin1StringView secretMember{"url"};

    static constexpr auto fields()
    {
        return FieldList{field("request_id", &ValueLink::id).readable(),
                         field("key_name", &ValueLink::keyName).readable().requiredToCreate(),
                         field("expires_at", &ValueLink::expiresAt).readable()};
    }
};

/// Returns one line for each key, such as `API_KEY: entered by Ana (ana@example.org)`. The lines
/// contain user-chosen names.
[[nodiscard]] QStringList askedValueLines(const AskedValues &values, bool isPending);

/// Returns who has yet to enter a value, such as `ana@example.org and someone with a link`. Empty
/// if all values have been entered.
[[nodiscard]] QString missingSuppliers(const AskedValues &values);

/// Returns where the value goes, such as `eu:shop/db, environment “prod”`.
[[nodiscard]] QString destinationOf(const WantedValue &wanted);

} // namespace sb::api
