// Editor for the secrets of an environment: a provider and a path in each line, and the cluster and
// KV mount if only secrets there belong to the environment.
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
    /// Leaves out empty lines.
    [[nodiscard]] std::vector<api::EnvironmentTarget> value() const;
    /// Returns the text of a server's error about `value()`, whose JSON pointer is `pointer`, with
    /// the line and the field that the user sees. `/2/cluster_name` is the cluster of the third
    /// target.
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
