// What counts as a concern, and how serious it is.
#pragma once

#include "server/requests/confirm/decision_facts.h"

namespace sb::domain {

/// From least to most serious.
enum class Weight {
    /// Only shown, such as a warning about the queue.
    Note,
    RequesterComment,
    Warning,
    Danger,
    ValueProblem,
    Objection,
};

/// A concern about one request.
struct Concern
{
    /// Without the IDs and the subject.
    api::DecisionConcern shown = {};
    QUuid requestId = {};
    Weight weight = Weight::Note;
    /// What the caller must have seen. It never contains a value. Empty if the concern can appear
    /// without stopping a decision.
    QString fact = {};
    /// For a remark by someone else. It only serves to mark the remark as new.
    std::optional<QUuid> remarkId = {};
    /// Only for comments.
    core::Timestamp at = {};
    /// A remark on a request that was rejected or withdrawn.
    bool isOnEndedRequest = false;
    /// Another concern already says the same.
    bool isRedundant = false;
};

[[nodiscard]] std::vector<Concern> concernsOf(const DecisionFacts &facts);

/// Whether an approver who has seen this warning lets a change overwrite a newer value.
[[nodiscard]] bool isAboutOverwrite(const QString &code);

} // namespace sb::domain
