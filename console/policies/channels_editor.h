// Editor for those whom a workflow or a watch notifies: ticks for requester and approvers, and a
// list of addresses. Its value has the channels as the API writes them, such as `slack:URL`.
#pragma once

#include "console/forms/tick_list.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace sb::console {

class ChannelsEditor : public QWidget
{
    Q_OBJECT

public:
    explicit ChannelsEditor(QWidget *parent);

    /// The form places this link.
    [[nodiscard]] QPushButton *adder() const { return m_add; }

    /// For channels that belong to no request.
    void offerOnlyAddresses();
    void setValue(const QStringList &channels);
    /// Leaves out lines without an address.
    [[nodiscard]] QStringList value() const;
    /// Returns what is wrong with the first address that cannot be one. Empty if there is none.
    [[nodiscard]] QString problem() const;

Q_SIGNALS:
    void edited();

private:
    struct Line
    {
        QWidget *widget = nullptr;
        QComboBox *kind = nullptr;
        QLineEdit *address = nullptr;
    };

    void addLine(const QString &channel);
    void removeLine(QWidget *widget);

    TickList *m_people;
    QPushButton *m_add = nullptr;
    QVBoxLayout *m_column;
    std::vector<Line> m_lines;
    /// The channels of `setValue`.
    QStringList m_given;
};

} // namespace sb::console
