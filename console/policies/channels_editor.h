// Editor for who a workflow or watch notifies: checkboxes for the requester and approvers, and a
// list of addresses. Its value is a list of channels in the API's format, such as `slack:URL`.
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

    /// Returns the link that adds a line. The form adds it to its own layout.
    [[nodiscard]] QPushButton *adder() const { return m_add; }

    /// Hides the requester and approver checkboxes, for channels that aren't about a request.
    void offerOnlyAddresses();
    void setValue(const QStringList &channels);
    /// Returns the channels, skipping lines without an address.
    [[nodiscard]] QStringList value() const;
    /// Returns an error message for the first invalid address, or an empty string if all are valid.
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
    /// The channels that were passed to `setValue`.
    QStringList m_original;
};

} // namespace sb::console
