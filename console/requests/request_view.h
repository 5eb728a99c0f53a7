// What a request asks for: its headline, reason, warnings, a colleague's comment and its keys. The
// request page and the confirmation dialogs show the same.
#pragma once

#include "console/parts/card.h"
#include "console/parts/headline.h"
#include "console/requests/request_words.h"
#include "console/widgets/banner.h"
#include "console/widgets/fact_area.h"

namespace sb::console {

/// Shows the sentence, the chips and the grey line. With `openSecret`, the secret's name is a link.
void showHeadline(Headline &headline, const api::AccessRequest &request, const NameOf &projectName,
                  const std::function<void()> &openSecret = {});
void showHeadlineOfBatch(Headline &headline, const RequestBatch &batch, const NameOf &projectName);

class RequestView final : public QWidget
{
    Q_OBJECT

public:
    explicit RequestView(QWidget *parent);

    /// A request that has not arrived yet shows nothing.
    void setRequest(const api::AccessRequest &request);
    void showBatch(const RequestBatch &batch);

    /// Returns the note with the gravest warnings.
    [[nodiscard]] Banner &warnings() { return m_warnings->isHidden() ? *m_delays : *m_warnings; }

    [[nodiscard]] Banner &comment() { return *m_comment; }

    [[nodiscard]] Card &card() { return *m_card; }

    /// Lets a warning link to the other request that it mentions.
    void linkToOtherRequest() { m_linksToOtherRequest = true; }

Q_SIGNALS:
    void otherRequestWanted();

private:
    void showWarnings(const api::AccessRequest &request);

    Card *m_reason;
    Banner *m_warnings;
    Banner *m_delays;
    Banner *m_comment;
    Card *m_card;
    bool m_linksToOtherRequest = false;
};

/// Headline and request view for a dialog. No key is collapsed, because the user is about to
/// decide.
class RequestBrief final : public LimitedArea
{
public:
    RequestBrief(const NameOf &projectName, QWidget *parent);

    void setRequest(const api::AccessRequest &request);

    [[nodiscard]] Banner &warnings() { return m_view->warnings(); }

    [[nodiscard]] Banner &comment() { return m_view->comment(); }

private:
    NameOf m_projectName;
    Headline *m_headline;
    RequestView *m_view;
};

} // namespace sb::console
