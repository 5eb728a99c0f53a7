// The calls to other routes that the body of one call lists.
#pragma once

#include "server/platform/http/router.h"
#include "server/platform/rest/body_schema.h"
#include "server/platform/rest/routes.h"
#include "server/platform/transactions/rule_effect.h"
#include "shared/api/dry_run.h"

#include <QHash>

namespace sb::handlers {

/// Reads a body with such calls, or ends the call.
template <typename Input> Input seriesFrom(const Request &request)
{
    // Enough for a thousand changes of a configuration.
    constexpr qsizetype maxValues = 200'000;
    const auto body = orRefuse(codec::JsonDocument::parseObject(request.body, maxValues));
    auto input = orRefuse(api::newObjectFrom<Input>(body.root()));
    orRefuse(checkBodySchema(request, body));
    return input;
}

/// Ids of new objects by the ids that the client made up for them.
using NewIds = QHash<QString, QString>;

/// Each attempt to make the calls needs its own copy.
class InnerCalls
{
public:
    /// All three must outlive this object.
    InnerCalls(const http::Router &router, const Request &outer,
               const std::vector<api::DryRunCall> &calls)
        : m_router(router), m_outer(outer), m_calls(calls)
    {}

    [[nodiscard]] std::size_t size() const { return m_calls.size(); }

    /// The request has the credential of the outer one, so that the same checks apply. Ends the
    /// outer call if the route has effects outside the database.
    [[nodiscard]] Request requestAt(std::size_t at) const;
    /// Ends the outer call in the same cases as `requestAt`.
    [[nodiscard]] services::RuleWrites writes() const;
    /// Later requests then have the real id of the object that this call has created.
    void noteResponse(std::size_t at, const Response &response);

    [[nodiscard]] const NewIds &newIds() const { return m_newIds; }

    /// Returns the place of a call in the outer body.
    [[nodiscard]] static QString pointerTo(std::size_t at);

private:
    const http::Router &m_router;
    const Request &m_outer;
    const std::vector<api::DryRunCall> &m_calls;
    NewIds m_newIds;
};

} // namespace sb::handlers
