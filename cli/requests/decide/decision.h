// A decision about one request, similar requests or a set. The server says what it covers and what
// the user must see first.
#pragma once

#include "cli/core/confirmation.h"
#include "shared/api/decision.h"

namespace sb::cli {

inline const QString wholeSetFlag = QStringLiteral("--set");
inline const QString similarFlag = QStringLiteral("--alike");
inline const QString deleteFlag = QStringLiteral("--delete");

[[nodiscard]] QStringList idsOf(const std::vector<api::AccessRequest> &requests);

/// How sbctl talks about an action.
struct DecisionWords
{
    /// Starts a question, such as `Approve`.
    QString verb = {};
    /// The `result` in JSON, such as `approved`.
    QString done = {};
    /// What to say if the command stops, such as `No vote was cast.`
    QString outcome = {};
    /// What to say after deciding one request.
    QString success = {};
    /// What to say after deciding a whole set of changes, below its state.
    QString setSuccess = {};
};

struct Decision
{
    api::DecisionAction action = api::DecisionAction::Approve;
    DecisionWords words = {};
    /// The comment or the reason.
    QString text = {};
    /// The requests that the user named.
    QStringList ids = {};
    api::Inclusion include = api::Inclusion::None;
    /// The user gave several IDs, or asked for similar requests.
    bool isForSeveral = false;
    /// Has at least one item.
    api::DecisionPreview preview = {};

    [[nodiscard]] bool isApproval() const;
    /// True for a rejection or a withdrawal.
    [[nodiscard]] bool isEnding() const;
    [[nodiscard]] bool isNamed(const api::AccessRequest &request) const;
    /// Returns the requests that the decision can cover, in the server's order.
    [[nodiscard]] std::vector<api::AccessRequest> decidable() const;
    /// Returns the request that stands for the decision: the named one, unless only others can be
    /// decided.
    [[nodiscard]] const api::AccessRequest &mainRequest() const;
    /// True if the decision is about a set of changes, and always covers all of it.
    [[nodiscard]] bool isAllOrNone() const;
    /// True if the confirmation is a list, even if it has only one request.
    [[nodiscard]] bool isList() const;
};

} // namespace sb::cli
