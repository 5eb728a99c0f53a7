// Field for a duration: a number and its unit, e.g. 14 days.
#pragma once

#include <chrono>

#include <QComboBox>
#include <QSpinBox>
#include <QWidget>

namespace sb::console {

class DurationField : public QWidget
{
    Q_OBJECT

public:
    explicit DurationField(QWidget *parent = nullptr);

    /// Limits of the value. By default 1 second to 365 days.
    void setRange(std::chrono::seconds least, std::chrono::seconds most);
    /// Shows the value in the largest unit that needs no fraction: 90 minutes, 14 days.
    void setValue(std::chrono::seconds value);
    [[nodiscard]] std::chrono::seconds value() const;

Q_SIGNALS:
    void valueChanged(std::chrono::seconds value);

protected:
    /// Forwards the tooltip and the error highlight to the spin box.
    bool event(QEvent *event) override;

private:
    [[nodiscard]] std::chrono::seconds unit() const;
    void offerUnits(bool withSeconds);
    void limitNumber();
    void nameUnits();

    std::chrono::seconds m_least{1};
    std::chrono::seconds m_most = std::chrono::hours(24 * 365);
    QSpinBox *m_number;
    QComboBox *m_unit;
};

} // namespace sb::console
