// Editor for the secrets that belong to an environment. Each line has a provider and a path, and
// can be limited to one cluster or KV mount.
#pragma once

#include "shared/api/project.h"

#include <memory>
#include <vector>

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>
#include <QWidget>

namespace sb::console {

class TargetsEditor : public QWidget
{
    Q_OBJECT

public:
    explicit TargetsEditor(QWidget *parent = nullptr);
    ~TargetsEditor() override;

    void setValue(const std::vector<api::EnvironmentTarget> &targets);
    /// Returns the targets, skipping empty lines.
    [[nodiscard]] std::vector<api::EnvironmentTarget> value() const;
    /// Prefixes a server error about `value()` with the line and field that the user sees.
    /// `pointer` is the error's JSON pointer. For example, `/2/cluster_name` is the cluster of the
    /// third target.
    [[nodiscard]] QString describe(const QString &pointer, const QString &fault) const;

Q_SIGNALS:
    void edited();

private:
    struct Line;

    Line &addLine(const api::EnvironmentTarget &target = {});
    void remove(const Line &line);
    void showHeadings();

    QVBoxLayout *m_list;
    std::vector<std::unique_ptr<Line>> m_lines;
};

} // namespace sb::console
