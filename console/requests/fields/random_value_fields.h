// Fields for the length and allowed characters of a random value, which the agent will generate.
#pragma once

#include "shared/api/access_request.h"

#include <QLineEdit>
#include <QSpinBox>

namespace sb::console {

class RandomValueFields final : public QWidget
{
    Q_OBJECT

public:
    explicit RandomValueFields(QWidget *parent = nullptr);

    void setWanted(const api::GeneratedValue &value);
    [[nodiscard]] api::GeneratedValue wanted() const;

Q_SIGNALS:
    void edited();

private:
    QSpinBox *m_length;
    QLineEdit *m_alphabet;
};

} // namespace sb::console
