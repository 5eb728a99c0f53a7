#include "console/requests/submit/set_again.h"

#include "console/style/time_text.h"
#include "shared/api/later_text.h"
#include "shared/api/store_rules.h"

#include <algorithm>

namespace sb::console {

bool canRequestSetAgain(const SetMembers &members)
{
    if (members.empty())
        return false;
    const api::RequestSet set = members.front().set.value_or(api::RequestSet());
    const auto fitsForm = [](const api::AccessRequest &member) {
        return member.isPatch() && !member.undoesId &&
               !api::isWholeValue(member.targetProviderConfig);
    };
    return set.counts.open() + set.counts.executed + set.counts.unknown == 0 &&
           std::ssize(members) == set.size && std::ranges::all_of(members, fitsForm);
}

client::RequestDraft draftForSecretOf(const api::AccessRequest &member)
{
    client::RequestDraft draft;
    draft.targetProviderType = member.targetProviderType;
    draft.targetProviderConfig = member.targetProviderConfig;
    draft.targetSecretRef = member.targetSecretRef;
    draft.clusterName = member.clusterName;
    draft.unnamedStore = member.unnamedStore;
    return draft;
}

ChangeSeveralDialog *makeFormForSet(Session &session, SetMembers members, QWidget *parent)
{
    std::ranges::stable_sort(members, {}, &api::AccessRequest::createdAt);
    std::vector<SecretToChange> secrets;
    for (const api::AccessRequest &member : members) {
        client::RequestDraft draft = draftForSecretOf(member);
        draft.targetKeys = member.targetKeys;
        draft.removedKeys = member.removedKeys;
        draft.generatedValues = member.generatedValues;
        draft.notBefore = api::waitsUntil(member, currentTime());
        secrets.push_back({.name = member.shownName(), .draft = std::move(draft)});
    }
    auto *form =
        new ChangeSeveralDialog(session, std::move(secrets), members.front().justification, parent);
    form->setAttribute(Qt::WA_DeleteOnClose);
    form->preferSet();
    return form;
}

} // namespace sb::console
