#include "console/tables/filter_chips.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"

#include <QPushButton>

namespace sb::console {

using namespace Qt::StringLiterals;

FilterChips::FilterChips(TableFilterModel &model, QWidget *parent)
    : QWidget(parent), m_model(model), m_row(new QHBoxLayout(this))
{
    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->setSpacing(spacing::one);
    m_row->addStretch(1);
    connect(&m_model, &TableFilterModel::filtersChanged, this, &FilterChips::rebuild);
    rebuild();
}

void FilterChips::rebuild()
{
    // Deleted later, because the pressed button is still handling its click.
    for (QPushButton *chip : findChildren<QPushButton *>()) {
        chip->hide();
        chip->setObjectName({});
        chip->deleteLater();
    }
    int at = 0;
    for (const auto &[column, text] : m_model.columnFilters()) {
        const QString name = m_model.table().headerData(column, Qt::Horizontal).toString();
        const QString what = u"%1: %2"_s.arg(name, oneLine(text.left(60)));
        auto *chip =
            new QPushButton(icon(u"cancel"_s), QString(what).replace(u"&"_s, u"&&"_s), this);
        chip->setObjectName(u"filter-"_s + m_model.table().styleOf(column).id);
        chip->setAccessibleName(tr("Remove filter %1").arg(what));
        chip->setToolTip(tr("Remove this filter"));
        chip->setAutoDefault(false);
        m_row->insertWidget(at++, chip);
        connect(chip, &QPushButton::clicked, this,
                [this, column = column] { m_model.setColumnFilter(column, {}); });
    }
    setVisible(at > 0);
}

} // namespace sb::console

#include "moc_filter_chips.cpp"
