// Shows what a request asks for: its headline, reason, warnings, colleagues' comments and keys.
// Used by both the request page and the confirmation dialogs.
#pragma once

#include "console/parts/card.h"
#include "console/parts/headline.h"
#include "console/requests/text/set_text.h"
#include "console/requests/view/warning_notes.h"
#include "console/widgets/banner.h"
#include "console/widgets/fact_area.h"

namespace sb::console {

/// Fills `headline` with the request's summary sentence, its chips and the grey line below. If
/// `openSecret` is set, the secret's name is a link that calls it.
void showHeadline(Headline &headline, const api::AccessRequest &request, const NameOf &projectName,
                  const std::function<void()> &openSecret = {});
void showHeadlineOfBatch(Headline &headline, const RequestBatch &batch, const NameOf &projectName);

class RequestView final : public QWidget
{
    Q_OBJECT

public:
    explicit RequestView(QWidget *parent);

    /// Shows nothing for a request that hasn't loaded yet.
    void setRequest(const api::AccessRequest &request);
    void showBatch(const RequestBatch &batch);
    /// Shows the reason, warnings and comments of all members, but doesn't list them.
    void showSet(const SetMembers &members);

    [[nodiscard]] QWidget &warnings() { return *m_warnings; }

    [[nodiscard]] Banner &comment() { return *m_comment; }

    [[nodiscard]] Card &card() { return *m_card; }

    /// Lets a warning link to the other request that it mentions.
    void linkToOtherRequest() { m_linksToOtherRequest = true; }

Q_SIGNALS:
    void otherRequestWanted();

private:
    void showComments(const Sentence &comments);
    void showReasons(const std::vector<api::AccessRequest> &requests,
                     const std::vector<CardLine> &items);

    Card *m_reason;
    WarningNotes *m_warnings;
    Banner *m_comment;
    Card *m_card;
    bool m_linksToOtherRequest = false;
};

/// A request's headline and details, for use in a dialog. All of its keys are listed without
/// collapsing, because the user is about to decide.
class RequestBrief final : public LimitedArea
{
public:
    RequestBrief(const NameOf &projectName, QWidget *parent);

    void setRequest(const api::AccessRequest &request);
    /// Returns the widget that shows a new comment, warning or value problem, or null if nothing is
    /// new.
    [[nodiscard]] QWidget *changedPart(const api::AccessRequest &before,
                                       const api::AccessRequest &now);

private:
    NameOf m_projectName;
    Headline *m_headline;
    RequestView *m_view;
};

} // namespace sb::console
