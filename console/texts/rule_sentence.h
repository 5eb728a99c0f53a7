// A rule as one sentence. rule_effect.cpp builds the texts of forms from the same parts.
#pragma once

#include "console/style/sentence.h"
#include "console/texts/scope_text.h"
#include "shared/api/workflow.h"

namespace sb::console {

/// Describes an unsaved selector as the server would, e.g. `Folder crm/prod/`.
[[nodiscard]] QString whereOf(const api::Selector &selector, const NameOf &nameOf);
/// Combines a policy's `where` and `needs` texts, e.g. `A request in folder crm/prod/ needs 1
/// approver.`
[[nodiscard]] Sentence ruleSentence(const api::Selector &selector, const QString &where,
                                    const QString &needs);
[[nodiscard]] Sentence workflowSentence(const QString &needs);
/// Returns the workflow's other terms, e.g. `No one can approve their own request.`
[[nodiscard]] QString termsOf(const api::Workflow &workflow, const api::Selector &selector);
/// Like termsOf(), but also covers emergencies and expiry.
[[nodiscard]] QString allTermsOf(const api::Workflow &workflow, const api::Selector &selector,
                                 const NameOf &nameOf);

} // namespace sb::console
