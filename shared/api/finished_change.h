// A change that was executed or has an unknown outcome, as the secret's team sees it.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

/// What a teammate learns about a change's set. Unlike RequestSet, it doesn't say what happened to
/// the other members.
struct SetOutline
{
    static constexpr QLatin1StringView schemaName{"SetOutline"};

    QUuid id = {};
    int size = 0;
    /// Some members may still be written.
    bool isOpen = false;

    bool operator==(const SetOutline &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("id", &SetOutline::id).readable(),
                         field("size", &SetOutline::size).readable(),
                         field("is_open", &SetOutline::isOpen).readable()};
    }
};

/// The parts of a request that are needed to undo it. Its reader may not be allowed to see the
/// request, so add nothing to `fields` that the secret's history keeps private.
struct FinishedChange : AccessRequest
{
    std::optional<SetOutline> setOutline = {};

    bool operator==(const FinishedChange &) const = default;

    /// Returns the change in the form that a client's undo code takes.
    [[nodiscard]] AccessRequest asRequest() const
    {
        AccessRequest request = *this;
        request.status = outcome.isEmpty() ? RequestStatus::Executed : RequestStatus::Failed;
        if (setOutline) {
            request.setId = setOutline->id;
            request.set = RequestSet{.id = setOutline->id,
                                     .size = setOutline->size,
                                     .counts = {.approved = setOutline->isOpen ? 1 : 0}};
        }
        return request;
    }

    static constexpr auto fields()
    {
        using C = FinishedChange;
        return FieldList{field("id", &C::id).readable(),
                         field("requester_name", &C::requesterName).readable(),
                         field("requester_email", &C::requesterEmail).readable(),
                         field("secret_name", &C::secretName).readable(),
                         field("target_provider_type", &C::targetProviderType).readable(),
                         field("target_provider_config", &C::targetProviderConfig).readable(),
                         field("target_secret_ref", &C::targetSecretRef).readable(),
                         field("cluster_name", &C::clusterName).readableIfSet(),
                         field("unnamed_store", &C::unnamedStore).readableIfSet(),
                         group("target_scope", field("project_id", &C::projectId).readable(),
                               field("environment", &C::environment).readable(),
                               field("environment_type", &C::environmentType).readableIfSet()),
                         group("location",
                               field("provider_type", &C::targetProviderType).readable(),
                               field("cluster_name", &C::clusterName).readableIfSet(),
                               field("kv_mount", &C::kvMount).readableIfSet(),
                               field("effective_ref", &C::effectiveRef).readable()),
                         field("target_keys", &C::targetKeys).readable(),
                         field("removed_keys", &C::removedKeys).readableIfSet(),
                         field("deletes_secret", &C::deletesSecret).readableIfSet(),
                         field("outcome", &C::outcome).readableIfSet(),
                         field("version_before", &C::versionBefore).readableIfSet(),
                         field("set", &C::setOutline).readableIfSet(),
                         field("undo", &C::undo).readableIfSet(),
                         field("may_undo", &C::mayUndo).readableIfSet()};
    }
};

} // namespace sb::api
