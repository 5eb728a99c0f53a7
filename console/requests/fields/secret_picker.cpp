#include "console/requests/fields/secret_picker.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/texts/secret_text.h"
#include "console/texts/store_type.h"
#include "shared/api/secret_name.h"

#include <algorithm>

#include <QAbstractItemView>
#include <QAction>
#include <QCompleter>
#include <QKeyEvent>
#include <QPainter>
#include <QStandardItemModel>
#include <QStyle>
#include <QStyledItemDelegate>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds suggestionPause(200);

constexpr int placeRole = Qt::UserRole + 1;

/// Returns e.g. `shop · prod · vault · eu-1 · secret`.
QString placeText(const api::DiscoveredSecret &secret, const NameOf &projectName)
{
    QStringList parts{secret.projectId && projectName ? projectName(*secret.projectId) : QString(),
                      secret.environment.value_or(QString()), storeTypeName(secret.providerType),
                      secret.clusterName, mountOf(secret)};
    parts.removeAll(QString());
    return oneLine(parts.join(u" · "_s));
}

/// Shows the path of a secret above its place.
class SuggestionDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option,
                                 const QModelIndex &index) const override
    {
        return {QStyledItemDelegate::sizeHint(option, index).width(),
                option.fontMetrics.height() * 2 + spacing::one};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        QStyleOptionViewItem background = option;
        initStyleOption(&background, index);
        background.text.clear();
        background.widget->style()->drawControl(QStyle::CE_ItemViewItem, &background, painter,
                                                background.widget);
        const QPalette palette = currentPalette();
        const QFontMetrics &metrics = option.fontMetrics;
        QRect line = option.rect.adjusted(spacing::one, spacing::half, -spacing::one, 0);
        line.setHeight(metrics.height());
        const auto draw = [&](const QString &text, Qt::TextElideMode cut, Tone tone) {
            painter->setPen(toneColour(tone, palette));
            painter->drawText(line, Qt::AlignLeft | Qt::AlignVCenter,
                              metrics.elidedText(text, cut, line.width()));
            line.translate(0, line.height());
        };
        painter->save();
        draw(index.data().toString(), Qt::ElideLeft, Tone::Neutral);
        draw(index.data(placeRole).toString(), Qt::ElideRight, Tone::Muted);
        painter->restore();
    }
};

} // namespace

SecretPicker::SecretPicker(QWidget *parent)
    : QLineEdit(parent), m_browse(addAction(icon(u"search"_s, Tone::Muted), TrailingPosition)),
      m_texts(new QStandardItemModel(this)), m_completer(new QCompleter(m_texts, this))
{
    setPlaceholderText(tr("Search known secrets, or type a path"));
    // Don't use QLineEdit::setCompleter, so that the list only opens once current suggestions have
    // arrived.
    m_completer->setWidget(this);
    m_completer->setCompletionMode(QCompleter::UnfilteredPopupCompletion);
    m_completer->setMaxVisibleItems(8);
    m_completer->popup()->setItemDelegate(new SuggestionDelegate(m_completer->popup()));
    m_completer->setWrapAround(false);
    m_completer->popup()->setAccessibleName(tr("Known secrets"));
    m_completer->popup()->setObjectName(u"suggestions"_s);
    m_browse->setText(tr("Show known secrets (Down)"));
    m_browse->setToolTip(m_browse->text());
    m_typing.setSingleShot(true);
    m_typing.setInterval(suggestionPause);
    connect(&m_typing, &QTimer::timeout, this, &SecretPicker::search);
    connect(this, &QLineEdit::textEdited, this, [this] {
        if (m_beforeEdit.isEmpty() || m_beforeEdit == m_typed)
            m_typed = text();
        m_isBrowsing = false;
        m_typing.start();
    });
    // textChanged is emitted after textEdited, so the handler above still sees the previous text.
    connect(this, &QLineEdit::textChanged, this, [this] { m_beforeEdit = text(); });
    connect(m_browse, &QAction::triggered, this, [this] {
        setFocus();
        m_isBrowsing = true;
        search();
    });
    connect(m_completer, qOverload<const QModelIndex &>(&QCompleter::activated), this,
            [this](const QModelIndex &index) { choose(static_cast<std::size_t>(index.row())); });
}

SecretPicker::~SecretPicker() = default;

void SecretPicker::choose(std::size_t row)
{
    const api::DiscoveredSecret secret = m_secrets[row];
    m_typing.stop();
    setText(secret.secretRef);
    Q_EMIT secretChosen(secret);
}

void SecretPicker::search()
{
    const QString words = text().simplified();
    if (words.isEmpty() && !m_isBrowsing)
        return m_completer->popup()->hide();
    Q_EMIT searchWanted(words);
}

void SecretPicker::suggest(std::vector<api::DiscoveredSecret> secrets, const NameOf &projectName,
                           bool mayChoose)
{
    m_secrets = std::move(secrets);
    m_texts->clear();
    for (const api::DiscoveredSecret &secret : m_secrets) {
        const QString place = placeText(secret, projectName);
        auto *item = new QStandardItem(oneLine(secret.shownName()));
        item->setData(place, placeRole);
        item->setData(u"%1, %2"_s.arg(item->text(), place), Qt::AccessibleTextRole);
        m_texts->appendRow(item);
    }
    const auto hasThisPath = [this](const api::DiscoveredSecret &secret) {
        return secret.secretRef == text().trimmed();
    };
    auto typed = std::ranges::find(m_secrets, text().trimmed(), &api::DiscoveredSecret::secretName);
    const bool isClear = (typed != m_secrets.end() && !typed->secretName.isEmpty()) ||
                         std::ranges::count_if(m_secrets, hasThisPath) == 1;
    if (typed == m_secrets.end())
        typed = std::ranges::find_if(m_secrets, hasThisPath);
    if (mayChoose && !m_isBrowsing && isClear && api::isPlainPath(text()))
        Q_EMIT secretChosen(*typed);
    QAbstractItemView &popup = *m_completer->popup();
    if (m_secrets.empty() || !hasFocus())
        return popup.hide();
    // Make the popup as wide as its entries, if the screen has room.
    int widest = 0;
    for (int row = 0; row < m_texts->rowCount(); ++row) {
        const QModelIndex index = m_texts->index(row, 0);
        for (const QString &line : {index.data().toString(), index.data(placeRole).toString()})
            widest = std::max(widest, popup.fontMetrics().horizontalAdvance(line));
    }
    const int scrollBar = popup.style()->pixelMetric(QStyle::PM_ScrollBarExtent);
    m_completer->complete(
        {0, 0, std::max(width(), widest + 2 * spacing::two + scrollBar), height()});
    // Preselect the typed path, or else the first suggestion, so that Enter chooses it.
    const auto row = typed == m_secrets.end() ? 0 : std::distance(m_secrets.begin(), typed);
    popup.setCurrentIndex(popup.model()->index(static_cast<int>(row), 0));
}

void SecretPicker::offerNoList()
{
    m_browse->setVisible(false);
    setPlaceholderText(tr("Path, such as shop/database"));
    setToolTip(tr("Path in the secret store, such as shop/database"));
}

void SecretPicker::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Down || m_completer->popup()->isVisible())
        return QLineEdit::keyPressEvent(event);
    m_isBrowsing = true;
    search();
}

} // namespace sb::console

#include "moc_secret_picker.cpp"
