// Editor for the groups that must approve, in lines that read “1 of leads”, “and 1 of security”.
#pragma once

#include "console/session/name_directory.h"

#include <QComboBox>
#include <QLabel>
#include <QSpinBox>

namespace sb::console {

class ApproversEditor final : public QWidget
{
    Q_OBJECT

public:
    /// `names` must outlive the editor.
    ApproversEditor(NameDirectory &names, QWidget *parent);

    void show(const api::Workflow &workflow);
    void read(api::Workflow &workflow) const;
    /// Gives the first group a role that `names` may not have yet.
    void chooseRole(const QUuid &id);

Q_SIGNALS:
    void edited();

private:
    struct Line
    {
        QWidget *widget = nullptr;
        QSpinBox *number = nullptr;
        QLabel *of = nullptr;
        QComboBox *role = nullptr;
    };

    void addLine();
    void offerRoles(const Line &line, const QUuid &chosen);
    /// A line appears once the one before it has a role.
    void showNeededLines();

    NameDirectory &m_names;
    std::vector<Line> m_lines;
};

} // namespace sb::console
