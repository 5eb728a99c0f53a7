// A series of changes. A dry run executes them and then rolls them back, to show what they would
// do. Applying the series saves either all of them or none.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/policy.h"

namespace sb::api {

enum class DryRunMethod { Post, Put, Delete };

constexpr EnumNames<DryRunMethod, 3> enumNames(DryRunMethod)
{
    return {{{DryRunMethod::Post, u"POST"},
             {DryRunMethod::Put, u"PUT"},
             {DryRunMethod::Delete, u"DELETE"}}};
}

/// One call to another route.
struct DryRunCall
{
    static constexpr QLatin1StringView schemaName{"DryRunCall"};

    OpenEnum<DryRunMethod> method = DryRunMethod::Post;
    QString path = {};
    QJsonObject body = {};
    /// A placeholder ID that later calls use for the new object, because the client can't know the
    /// real ID. If the object isn't created, those calls get the usual response for an unknown ID.
    std::optional<QUuid> newId = {};
    /// The call's If-Match header. If empty, the header is omitted.
    QString ifMatch = {};

    static constexpr auto fields()
    {
        return FieldList{field("method", &DryRunCall::method).requiredToCreate(),
                         field("path", &DryRunCall::path).requiredToCreate(),
                         field("body", &DryRunCall::body).creatable(),
                         field("new_id", &DryRunCall::newId).creatable(),
                         field("if_match", &DryRunCall::ifMatch).creatable()};
    }
};

struct DryRunInput
{
    std::vector<DryRunCall> calls = {};

    static constexpr auto fields()
    {
        return FieldList{field("calls", &DryRunInput::calls).requiredToCreate()};
    }
};

struct ApplyInput
{
    std::vector<DryRunCall> calls = {};
    bool failIfWeaker = false;

    static constexpr auto fields()
    {
        return FieldList{field("calls", &ApplyInput::calls).requiredToCreate(),
                         field("fail_if_weaker", &ApplyInput::failIfWeaker).creatable()};
    }
};

/// The response that a call would get.
struct DryRunResponse
{
    static constexpr QLatin1StringView schemaName{"DryRunAnswer"};

    int status = 0;
    QJsonObject body = {};

    static constexpr auto fields()
    {
        return FieldList{field("status", &DryRunResponse::status).readable(),
                         field("body", &DryRunResponse::body).readableIfSet()};
    }
};

struct DryRun
{
    /// One response for each call, in order. Has fewer entries if the dry run ran out of time.
    std::vector<DryRunResponse> responses = {};
    /// Everything that the policy lint would report after the calls. Absent if the caller may not
    /// run the lint, or if a call has no response.
    std::optional<std::vector<LintFinding>> findings = {};
    /// The combined effect of all calls. Absent if a call has no response, or if none of the calls
    /// is permitted.
    std::optional<Effect> effect = {};

    static constexpr auto fields()
    {
        return FieldList{field("answers", &DryRun::responses).readable(),
                         field("findings", &DryRun::findings).readableIfSet(),
                         field("effect", &DryRun::effect).readableIfSet()};
    }
};

} // namespace sb::api
