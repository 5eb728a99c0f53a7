#include "console/app/command_palette.h"

#include "console/style/text_style.h"
#include "console/widgets/first_size.h"

#include <algorithm>

#include <QAction>
#include <QKeyEvent>
#include <QMenu>
#include <QPointer>
#include <QPushButton>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QString withoutMnemonic(QString text)
{
    return text.remove(u'&');
}

void collect(const QList<QAction *> &actions, const QString &before,
             std::vector<PaletteCommand> &found)
{
    for (QAction *action : actions) {
        if (!action->isEnabled() || !action->isVisible() || action->isSeparator())
            continue;
        const QString name = withoutMnemonic(action->text());
        const QString title = before.isEmpty() ? name : u"%1: %2"_s.arg(before, name);
        if (const QMenu *menu = action->menu()) {
            collect(menu->actions(), title, found);
            continue;
        }
        found.push_back({.title = title,
                         .shortcut = action->shortcut().toString(QKeySequence::NativeText),
                         .icon = action->icon(),
                         .run = [action = QPointer(action)] {
                             if (action && action->isEnabled())
                                 action->trigger();
                         }});
    }
}

} // namespace

bool hasAllWords(const QString &title, const QString &words)
{
    const QStringList each = words.split(u' ', Qt::SkipEmptyParts);
    return std::all_of(each.begin(), each.end(), [&title](const QString &word) {
        return title.contains(word, Qt::CaseInsensitive);
    });
}

std::vector<PaletteCommand> commandsOf(const QList<QAction *> &menus)
{
    std::vector<PaletteCommand> found;
    collect(menus, {}, found);
    return found;
}

std::vector<PaletteCommand> commandsIn(QWidget &page, const QString &name)
{
    std::vector<PaletteCommand> found;
    for (QPushButton *button : page.findChildren<QPushButton *>()) {
        if (!button->isVisible() || !button->isEnabled() || button->text().isEmpty())
            continue;
        found.push_back({.title = u"%1: %2"_s.arg(name, withoutMnemonic(button->text())),
                         .icon = button->icon(),
                         .run = [button = QPointer(button)] {
                             if (button && button->isEnabled())
                                 button->click();
                         }});
    }
    return found;
}

CommandPalette::CommandPalette(std::vector<PaletteCommand> commands, QWidget *parent)
    : QDialog(parent), m_commands(std::move(commands)), m_commandCount(m_commands.size()),
      m_words(new QLineEdit(this)), m_list(new QListWidget(this)),
      m_nothing(makeLabel(TextRole::Muted, {}, this))
{
    setObjectName(u"commandPalette"_s);
    setWindowTitle(tr("Search"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(spacing::two, spacing::two, spacing::two, spacing::two);
    column->setSpacing(spacing::one);
    m_words->setObjectName(u"words"_s);
    m_words->setPlaceholderText(tr("Search commands, secrets, requests and names"));
    m_words->setAccessibleName(tr("Search"));
    m_words->setAccessibleDescription(
        tr("Use the arrow keys to select a result, and press Enter to open it."));
    m_words->installEventFilter(this);
    m_list->setObjectName(u"commands"_s);
    m_list->setAccessibleName(tr("Results"));
    m_list->setAccessibleDescription(
        tr("Commands and items that match your search. Click one to open it."));
    m_list->setIconSize({16, 16});
    // The keyboard focus stays in the search field.
    m_list->setFocusPolicy(Qt::NoFocus);
    column->addWidget(m_words);
    column->addWidget(m_list, 1);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_nothing->setObjectName(u"nothing"_s);
    m_nothing->setAlignment(Qt::AlignCenter);
    m_nothing->setWordWrap(true);
    column->addWidget(m_nothing, 1);
    resize(sizeOnScreen(*this, {std::max(520, fontMetrics().averageCharWidth() * 70),
                                fontMetrics().height() * 24}));
    connect(m_words, &QLineEdit::textChanged, this, [this] {
        Q_EMIT wordsChanged();
        search();
    });
    connect(m_words, &QLineEdit::returnPressed, this, &CommandPalette::run);
    connect(m_list, &QListWidget::itemClicked, this, &CommandPalette::run);
    search();
}

CommandPalette::~CommandPalette() = default;

void CommandPalette::setObjects(std::vector<PaletteCommand> objects, const QString &whenEmpty)
{
    m_commands.resize(m_commandCount);
    std::move(objects.begin(), objects.end(), std::back_inserter(m_commands));
    m_whenEmpty = whenEmpty;
    // Objects can arrive while the user is choosing, so keep the selection. The first row doesn't
    // count, because it's selected by default.
    const QString chosen = m_list->currentRow() > 0 ? m_list->currentItem()->text() : QString();
    search();
    if (const auto same = m_list->findItems(chosen, Qt::MatchExactly); !same.isEmpty())
        m_list->setCurrentItem(same.front());
}

void CommandPalette::search()
{
    const int rowHeight =
        std::max(m_list->iconSize().height(), fontMetrics().height()) + spacing::one;
    // Commands without an icon get a transparent one, so that all titles are aligned.
    QPixmap blank(m_list->iconSize());
    blank.fill(Qt::transparent);
    const QIcon nothing(blank);
    m_list->clear();
    for (std::size_t at = 0; at < m_commands.size(); ++at) {
        const PaletteCommand &command = m_commands[at];
        if (!hasAllWords(command.title, words()))
            continue;
        const QString shown = command.shortcut.isEmpty()
                                  ? command.title
                                  : u"%1    %2"_s.arg(command.title, command.shortcut);
        auto *item =
            new QListWidgetItem(command.icon.isNull() ? nothing : command.icon, shown, m_list);
        // Same height for all rows, with or without an icon.
        item->setSizeHint({0, rowHeight});
        item->setData(Qt::UserRole, static_cast<int>(at));
    }
    m_list->setCurrentRow(0);
    const bool isEmpty = m_list->count() == 0;
    m_nothing->setText(m_whenEmpty.isEmpty() ? tr("No results for “%1”.").arg(oneLine(words()))
                                             : m_whenEmpty);
    m_nothing->setVisible(isEmpty);
    m_list->setVisible(!isEmpty);
}

void CommandPalette::run()
{
    const QListWidgetItem *item = m_list->currentItem();
    if (!item)
        return;
    const auto chosen = m_commands[static_cast<std::size_t>(item->data(Qt::UserRole).toInt())].run;
    accept();
    // Queued, because the command may delete this dialog.
    QMetaObject::invokeMethod(parentWidget(), chosen, Qt::QueuedConnection);
}

bool CommandPalette::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_words && event->type() == QEvent::KeyPress && m_list->count() > 0) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        const int step = key == Qt::Key_Down ? 1 : key == Qt::Key_Up ? -1 : 0;
        if (step != 0) {
            m_list->setCurrentRow((m_list->currentRow() + step + m_list->count()) %
                                  m_list->count());
            return true;
        }
    }
    return QDialog::eventFilter(watched, event);
}

} // namespace sb::console

#include "moc_command_palette.cpp"
