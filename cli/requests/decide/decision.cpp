#include "cli/requests/decide/decision.h"

#include "shared/core/uuid_text.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using api::DecisionAction;

QStringList idsOf(const std::vector<api::AccessRequest> &requests)
{
    QStringList ids;
    for (const api::AccessRequest &request : requests)
        ids.append(core::toText(request.id));
    return ids;
}

bool Decision::isApproval() const
{
    return action == DecisionAction::Approve || action == DecisionAction::Emergency;
}

bool Decision::isEnding() const
{
    return action == DecisionAction::Reject || action == DecisionAction::Withdraw;
}

bool Decision::isNamed(const api::AccessRequest &request) const
{
    return ids.contains(core::toText(request.id));
}

std::vector<api::AccessRequest> Decision::decidable() const
{
    std::vector<api::AccessRequest> requests;
    for (const api::DecisionItem &item : preview.items) {
        if (item.isDecidable())
            requests.push_back(item.request);
    }
    return requests;
}

const api::AccessRequest &Decision::mainRequest() const
{
    const auto rank = [&](const api::DecisionItem &item) {
        return std::pair(item.isDecidable(), isNamed(item.request));
    };
    return std::ranges::max_element(preview.items, {}, rank)->request;
}

bool Decision::isAllOrNone() const
{
    return preview.isAllOrNone && mainRequest().set;
}

bool Decision::isList() const
{
    return isForSeveral || isAllOrNone() || (include == api::Inclusion::Set && mainRequest().set);
}

} // namespace sb::cli
