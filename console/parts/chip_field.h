// A field whose values are chips. Typed text only becomes a value when the user picks a suggestion.
#pragma once

#include "console/parts/row.h"

#include <QCompleter>
#include <QFrame>
#include <QLineEdit>
#include <QStandardItemModel>

namespace sb::console {

struct ChipChoice
{
    /// A human-readable category, e.g. `Person`.
    QString kind = {};
    QString value = {};
    /// What the chip says.
    QString text = {};
    /// A person's name, shown before the text in a suggestion.
    QString name = {};
    QString icon = {};
    /// Additional search terms that match this choice.
    QString aliases = {};
    /// If true, the choice is never preselected, so Enter only picks it after the user has
    /// highlighted it.
    bool isDoubtful = false;

    [[nodiscard]] bool isSameAs(const ChipChoice &other) const
    {
        return kind == other.kind && value == other.value;
    }
};

using ChipChoices = QList<ChipChoice>;

/// Returns up to 300 choices that contain all typed words, best match first.
[[nodiscard]] ChipChoices choicesMatching(const ChipChoices &all, const QString &typed);

class ChipField final : public QFrame
{
    Q_OBJECT

public:
    using Offer = std::function<ChipChoices(const QString &typed)>;

    ChipField(Offer offer, const QString &placeholder, QWidget *parent);

    /// The text input. The owner must give it a name and a tooltip.
    [[nodiscard]] QLineEdit &line() { return *m_line; }

    [[nodiscard]] const ChipChoices &chips() const { return m_chips; }

    [[nodiscard]] const ChipChoices &suggestions() const { return m_suggestions; }

    /// Replaces the chips without emitting a signal.
    void setChips(const ChipChoices &chips);
    void addIcon(const QString &name);
    /// While choices are loading, Enter waits for them. When loading ends, the suggestions are
    /// updated.
    void setLoading(bool isLoading);

Q_SIGNALS:
    /// Emitted when the user picks a suggestion. The owner must add it with `setChips`.
    void chosen(const sb::console::ChipChoice &choice);
    void removed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QWidget *makeChip(qsizetype at);
    void arrange();
    void suggest();
    bool takeKey(const QKeyEvent &key);
    void takeMarked();
    void take(qsizetype at);
    void remove(qsizetype at);

    Offer m_offer;
    QLineEdit *m_line = new QLineEdit(this);
    QStandardItemModel *m_rows = new QStandardItemModel(this);
    QCompleter *m_completer = new QCompleter(m_rows, this);
    ChipChoices m_chips;
    QList<QWidget *> m_chipWidgets;
    ChipChoices m_suggestions;
    int m_indent = 0;
    bool m_isLoading = false;
    bool m_isEnterWaiting = false;
    bool m_isMarkedByUser = false;
};

} // namespace sb::console
