// A card that lists a request's keys as rows, with a link below them to add another key.
#pragma once

#include "console/forms/form_area.h"
#include "console/parts/action.h"
#include "shared/api/secret_details.h"

namespace sb::console {

/// Returns a link whose text may have a mnemonic.
[[nodiscard]] QPushButton *linkWithMnemonic(const Action &action, QWidget *parent);
/// Returns e.g. `set 3 months ago`. Empty if no request has set the key.
[[nodiscard]] QString lastSetText(const api::SecretKey &key);

class KeyCard : public QFrame
{
public:
    /// The maximum number of existing keys that get a row, because more would make the form slow.
    /// The user must type the names of any others.
    static constexpr std::size_t maxKnownRows = 100;

    enum class Height {
        OfAllRows,
        /// Limits the height and scrolls the remaining rows, so that the rest of the form stays
        /// visible.
        OfSomeRows,
        /// A fixed height, for keys that arrive while the user is filling in the form.
        Fixed,
    };

    explicit KeyCard(QWidget *parent);

    void setHeight(Height height);

protected:
    void addLine(QFrame &line, int at = -1);
    /// Adds a link to the card's last line, and returns it.
    QPushButton *addLink(const Action &action);

    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void fitRows();

    FormArea *m_area = new FormArea(this);
    QHBoxLayout *m_links = new QHBoxLayout;
    Height m_height = Height::OfAllRows;
};

} // namespace sb::console
