// Shows a decision's preview: one request with all its keys, or a list of requests to select from.
#pragma once

#include "console/parts/card.h"
#include "console/parts/headline.h"
#include "console/texts/scope_text.h"
#include "console/widgets/banner.h"
#include "console/widgets/fact_area.h"
#include "shared/api/decision.h"

namespace sb::console {

class DecisionView final : public QWidget
{
    Q_OBJECT

public:
    DecisionView(NameOf projectName, QWidget *parent);

    /// `preview` must have an item. An update keeps the user's selection, except that it deselects
    /// requests with a new concern, and never selects one that it adds.
    void setPreview(const api::DecisionPreview &preview);

    /// Limits the height of the concerns, so that a list's first request is visible within
    /// `height`.
    void setRoom(int height);

    [[nodiscard]] const api::DecisionPreview &preview() const { return m_preview; }

    /// True if only one request is shown, with all its details.
    [[nodiscard]] bool isSingle() const { return m_preview.items.size() == 1 && m_lines.isEmpty(); }

    /// Returns the first banner with a new concern, or null.
    [[nodiscard]] QWidget *newConcern() const { return m_newConcern; }

    /// Returns the y coordinate where the last plain value ends, or nullopt if none is shown.
    [[nodiscard]] std::optional<int> bottomOfValues() const;

    /// Returns the IDs of the requests that the decision would cover.
    [[nodiscard]] QStringList selectedIds() const;
    /// Returns the check boxes of the unselected requests whose only concerns are shared warnings.
    [[nodiscard]] QList<QAbstractButton *> heldBySharedWarnings() const;

Q_SIGNALS:
    /// Emitted when the user selects or deselects a request.
    void selectionChanged();

private:
    class Line;

    void showConcerns();
    void showLines(const api::DecisionPreview &before);

    NameOf m_projectName;
    api::DecisionPreview m_preview;
    Headline *m_headline;
    Card *m_reason = new Card(this);
    /// Contains `m_banners` and `m_details`.
    LimitedArea *m_pane;
    std::vector<Banner *> m_banners;
    Banner *m_newConcern = nullptr;
    Card *m_details = new Card(this);
    Card *m_keys = new Card(this);
    QFrame *m_list = new QFrame(this);
    QHash<QUuid, Line *> m_lines;
    Card *m_longTexts = new Card(this);
};

} // namespace sb::console
