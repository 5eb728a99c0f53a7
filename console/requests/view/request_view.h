// Shows what a request asks for: its headline, reason, warnings, colleagues' comments and keys.
// The confirmation of a decision reuses its headline and lines.
#pragma once

#include "console/parts/card.h"
#include "console/parts/headline.h"
#include "console/requests/text/set_text.h"
#include "console/requests/view/warning_notes.h"
#include "console/widgets/banner.h"
#include "shared/api/decision.h"

namespace sb::console {

/// Fills `headline` with the request's summary sentence, its chips and the grey line below. If
/// `openSecret` is set, the secret's name is a link that calls it.
void showHeadline(Headline &headline, const api::AccessRequest &request, const NameOf &projectName,
                  const std::function<void()> &openSecret = {});
/// `entry` is the set's entry in a list. `set` may be more recent.
void showHeadlineOfSet(Headline &headline, const api::AccessRequest &entry,
                       const api::RequestSet &set);
void showHeadlineOfBatch(Headline &headline, const RequestBatch &batch, const NameOf &projectName);

/// The caption includes the email address, because some people can choose their name.
[[nodiscard]] CardLine lineOfReason(const api::AccessRequest &request, const QString &reason);
/// These return the key table, and the facts that follow it.
[[nodiscard]] std::vector<CardLine> linesOfKeys(const api::AccessRequest &request);
[[nodiscard]] std::vector<CardLine> linesBelowKeys(const api::AccessRequest &request);
/// Returns the key table as text, for a list of requests. Empty unless the request has a plain key.
[[nodiscard]] Sentence plainKeyTableOf(const api::AccessRequest &request);

class RequestView final : public QWidget
{
    Q_OBJECT

public:
    explicit RequestView(QWidget *parent);

    void setRequest(const api::AccessRequest &request);
    void showBatch(const RequestBatch &batch);
    /// Shows the reason, warnings and comments of all members, but doesn't list them.
    void showSet(const SetMembers &members, const std::vector<api::DecisionConcern> &comments);

    [[nodiscard]] Card &card() { return *m_card; }

Q_SIGNALS:
    void otherRequestWanted();

private:
    void showComments(const Sentence &comments, Tone tone = Tone::Warning);
    void showReasons(const std::vector<api::AccessRequest> &requests,
                     const std::vector<CardLine> &items);

    Card *m_reason;
    WarningNotes *m_warnings;
    Banner *m_comment;
    Card *m_card;
};

} // namespace sb::console
