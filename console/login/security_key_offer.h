// Offers the page on which the user's security key gives a code, below the field for the code.
#pragma once

#include "console/widgets/text_block.h"
#include "shared/client/api_error.h"

#include <QUrl>

namespace sb::console {

class SecurityKeyOffer final : public QWidget
{
    Q_OBJECT

public:
    explicit SecurityKeyOffer(QWidget *parent = nullptr);

    /// Reads the page from the error with which the server asks for a code. The error about a wrong
    /// code does not name the page, and changes nothing.
    void learn(const client::ApiError &error);

    /// False if the user has no security key.
    [[nodiscard]] bool hasPage() const { return !m_page.isEmpty(); }

Q_SIGNALS:
    /// The browser shows the page. The user enters its code next.
    void opened();

private:
    void open();

    QUrl m_page;
    TextBlock *m_text;
};

} // namespace sb::console
