// Shown below the code field. Offers to open the page where the user's security key can generate a
// code.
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

    /// Reads the page's URL from the error with which the server asks for a code. Other errors,
    /// such as a wrong code, don't include the URL and are ignored.
    void learn(const client::ApiError &error);

    /// False if the user has no security key.
    [[nodiscard]] bool hasPage() const { return !m_page.isEmpty(); }

Q_SIGNALS:
    /// Emitted when the page has been opened in the browser. The user enters the code from that
    /// page next.
    void opened();

private:
    void open();

    QUrl m_page;
    TextBlock *m_text;
};

} // namespace sb::console
