// Inner calls: calls to other routes that are listed in the body of a single outer call.
#pragma once

#include "server/platform/http/router.h"
#include "server/platform/rest/body_schema.h"
#include "server/platform/rest/routes.h"
#include "server/platform/transactions/rule_effect.h"
#include "shared/api/dry_run.h"

#include <QHash>

namespace sb::handlers {

/// Parses a request body that lists inner calls. Rejects the request if the body is invalid.
template <typename Input> Input seriesFrom(const Request &request)
{
    // Enough for a thousand configuration changes.
    constexpr qsizetype maxValues = 200'000;
    const auto body = orRefuse(codec::JsonDocument::parseObject(request.body, maxValues));
    auto input = orRefuse(api::newObjectFrom<Input>(body.root()));
    orRefuse(checkBodySchema(request, body));
    return input;
}

/// Maps the client's placeholder IDs to the real IDs of newly created objects.
using NewIds = QHash<QString, QString>;

/// Builds the requests for a series of inner calls. It tracks the IDs of new objects, so each
/// attempt to run the series needs its own copy.
class InnerCalls
{
public:
    /// All three arguments must outlive this object.
    InnerCalls(const http::Router &router, const Request &outer,
               const std::vector<api::DryRunCall> &calls)
        : m_router(router), m_outer(outer), m_calls(calls)
    {}

    [[nodiscard]] std::size_t size() const { return m_calls.size(); }

    /// Builds the request for the call at index `at`. It carries the outer request's credential, so
    /// the same checks apply. Rejects the outer call if the route has effects outside the database.
    [[nodiscard]] Request requestAt(std::size_t at) const;
    /// Returns whether the calls write only policies and workflows, or possibly more. Rejects the
    /// outer call in the same cases as `requestAt`.
    [[nodiscard]] services::RuleWrites writes() const;
    /// Records the ID of the object that the call created, so that later requests use it instead of
    /// the placeholder.
    void noteResponse(std::size_t at, const Response &response);

    [[nodiscard]] const NewIds &newIds() const { return m_newIds; }

    /// Returns the JSON pointer to a call in the outer body.
    [[nodiscard]] static QString pointerTo(std::size_t at);

private:
    const http::Router &m_router;
    const Request &m_outer;
    const std::vector<api::DryRunCall> &m_calls;
    NewIds m_newIds;
};

} // namespace sb::handlers
