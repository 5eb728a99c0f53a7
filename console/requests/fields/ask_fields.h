// Fields for who should enter a key's value, and a note to them.
#pragma once

#include "shared/api/asked_value.h"

#include <QLineEdit>

namespace sb::console {

class AskFields : public QWidget
{
    Q_OBJECT

public:
    explicit AskFields(QWidget *parent = nullptr);

    void setAsk(const api::ValueAsk &ask);
    [[nodiscard]] api::ValueAsk ask() const;

Q_SIGNALS:
    void edited();

private:
    QLineEdit *m_email;
    QLineEdit *m_note;
};

} // namespace sb::console
