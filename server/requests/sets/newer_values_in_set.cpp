#include "server/requests/sets/newer_values_in_set.h"

#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/sets/stored_set.h"

namespace sb::services {

void markNewerValuesInSet(storage::Transaction &tx,
                          const std::vector<storage::OpenedRequest *> &members)
{
    const auto canBeWarned = [](const storage::OpenedRequest *member) {
        const domain::AccessRequest &request = member->request;
        return domain::isInSetOfChanges(request) && request.isPending() && !request.undoesId;
    };
    const auto first = std::ranges::find_if(members, canBeWarned);
    if (first == members.end())
        return;
    auto changed = storage::newer_values::findInSet(tx, (*first)->request.setId.value());
    changed.removeIf([](auto each) { return each->values.empty() && !each->isDeleted; });
    for (storage::OpenedRequest *member : members)
        member->warnings.hasNewerValueInSet =
            canBeWarned(member) && changed.size() > (changed.contains(member->request.id) ? 1 : 0);
}

} // namespace sb::services
