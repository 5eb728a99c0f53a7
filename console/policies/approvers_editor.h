// Editor for who must approve. Its lines read “Needs 1 from leads”, “and 1 from security” and “In
// an emergency on-call”.
#pragma once

#include "console/session/name_directory.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QPushButton>
#include <QSpinBox>

namespace sb::console {

class ApproversEditor final : public QWidget
{
    Q_OBJECT

public:
    /// `names` must outlive the editor.
    ApproversEditor(NameDirectory &names, QWidget *parent);

    /// Returns the link that adds a line. The form adds it to its own layout.
    [[nodiscard]] QPushButton *adder() const { return m_add; }

    void setWorkflow(const api::Workflow &workflow);
    void read(api::Workflow &workflow) const;
    [[nodiscard]] QString problem() const;

Q_SIGNALS:
    void edited();

private:
    struct Line
    {
        QWidget *widget = nullptr;
        QSpinBox *number = nullptr;
        QComboBox *role = nullptr;
        QWidget *remover = nullptr;
    };

    QHBoxLayout *addRow(const QString &start);
    /// Creates a combo box of roles. `none` is the text of the entry for no role. `detail` has a
    /// placeholder for the number of holders.
    QComboBox *makeRoles(const QString &none, const QString &detail);
    void addLine();
    void addEmergency();
    void offerRoles(QComboBox &list, const QUuid &chosen);
    void addGroup();
    void removeGroup(std::size_t at);
    void showGroups(const api::ApproverGroups &shown);
    [[nodiscard]] api::ApproverGroups groups() const;

    NameDirectory &m_names;
    QPushButton *m_add;
    std::vector<Line> m_lines;
    Line m_emergency;
};

} // namespace sb::console
