// Helpers for requesting a set of changes again after it has ended.
#pragma once

#include "console/requests/submit/change_several_dialog.h"
#include "console/requests/text/set_text.h"

namespace sb::console {

/// True if the set ended without writing anything, and ChangeSeveralDialog can express all of its
/// changes.
[[nodiscard]] bool canRequestSetAgain(const SetMembers &members);
/// Returns a draft that only names the member's secret and store.
[[nodiscard]] client::RequestDraft draftForSecretOf(const api::AccessRequest &member);
/// Returns a form with the same secrets and keys, in which “Decide together” is selected.
[[nodiscard]] ChangeSeveralDialog *makeFormForSet(Session &session, SetMembers members,
                                                  QWidget *parent);

} // namespace sb::console
