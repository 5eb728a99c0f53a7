// A Detail that shows a DetailContent. Footer links that don't fit move to the “More” menu.
#pragma once

#include "console/parts/detail.h"
#include "console/parts/detail_content.h"

#include <QJsonObject>

namespace sb::console {

class Banner;
class SectionView;

class DetailView final : public Detail
{
    Q_OBJECT

public:
    /// Main is the blue button. If several are offered, only the last one is blue.
    enum class Placement { Link, Menu, Button, Main };

    /// `name` says what the object is, e.g. `Role`.
    DetailView(const QString &name, QWidget *parent);

    /// Shows `content`. If `id` is unchanged, the scroll position and focus are kept. `json`
    /// appears under “Details”.
    void setContent(const QString &id, const DetailContent &content, const QJsonObject &json);

    /// `name` is the object name of the button, and `what` its tool tip.
    QPushButton *addToFooter(Placement placement, const QString &name, const QString &text,
                             const QString &what);
    /// Sets which buttons are available for the current object.
    void offer(const QList<QPushButton *> &buttons);
    /// True if the button is available, even if it has moved into the “More” menu.
    [[nodiscard]] bool offers(const QPushButton *button) const;

    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showContent();
    void showNotes();
    void fitFooter();

    QString m_id;
    DetailContent m_content;
    QJsonObject m_json;
    TextBlock *m_caption;
    QWidget *m_noteBox;
    std::vector<Banner *> m_notes;
    std::vector<SectionView *> m_views;
    FactList *m_facts;
    TextBlock *m_source;
    std::vector<std::pair<QPushButton *, Placement>> m_footerButtons;
    QList<QPushButton *> m_offered;
    QPushButton *m_more;
    QPushButton *m_details;
};

} // namespace sb::console
