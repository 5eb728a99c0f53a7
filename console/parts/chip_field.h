// A field whose values are chips. Typed text is no value until the user takes a suggestion for it.
#pragma once

#include "console/parts/row.h"

#include <QCompleter>
#include <QFrame>
#include <QLineEdit>
#include <QStandardItemModel>

namespace sb::console {

struct ChipChoice
{
    /// As people read it: `Person`.
    QString kind = {};
    QString value = {};
    /// What the chip says.
    QString text = {};
    /// A person's name, which stands before the text in a suggestion.
    QString name = {};
    QString icon = {};
    /// Further words by which it is found.
    QString aliases = {};
    /// Enter takes it only after the user has marked it.
    bool isDoubtful = false;

    [[nodiscard]] bool isSameAs(const ChipChoice &other) const
    {
        return kind == other.kind && value == other.value;
    }
};

using ChipChoices = QList<ChipChoice>;

/// Returns the first few hundred choices that contain all typed words, the closest first.
[[nodiscard]] ChipChoices choicesMatching(const ChipChoices &all, const QString &typed);

class ChipField final : public QFrame
{
    Q_OBJECT

public:
    using Offer = std::function<ChipChoices(const QString &typed)>;

    ChipField(Offer offer, const QString &placeholder, QWidget *parent);

    /// It needs a name and a tool tip.
    [[nodiscard]] QLineEdit &line() { return *m_line; }

    [[nodiscard]] const ChipChoices &chips() const { return m_chips; }

    [[nodiscard]] const ChipChoices &suggestions() const { return m_suggestions; }

    /// Emits nothing.
    void setChips(const ChipChoices &chips);
    void addIcon(const QString &name);
    /// While choices are on their way, Enter waits for them. Afterwards, the list is renewed.
    void setLoading(bool isLoading);

Q_SIGNALS:
    /// The owner adds it with `setChips`.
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
