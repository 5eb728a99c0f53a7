// The command palette searches all available actions, plus the objects supplied with `setObjects`.
#pragma once

#include <functional>
#include <vector>

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>

namespace sb::console {

struct PaletteCommand
{
    /// Title that is searched and shown, e.g. `Go: Inbox`.
    QString title = {};
    QString shortcut = {};
    QIcon icon = {};
    std::function<void()> run = {};
};

class CommandPalette final : public QDialog
{
    Q_OBJECT

public:
    CommandPalette(std::vector<PaletteCommand> commands, QWidget *parent);
    ~CommandPalette() override;

    [[nodiscard]] QString words() const { return m_words->text().simplified(); }

    /// Replaces the searchable objects. Matching objects are listed after the commands. If nothing
    /// matches, the palette shows `whenEmpty`, or a “No results” message if that is empty.
    void setObjects(std::vector<PaletteCommand> objects, const QString &whenEmpty);

Q_SIGNALS:
    void wordsChanged();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void search();
    void run();

    std::vector<PaletteCommand> m_commands;
    /// The number of commands at the start of `m_commands`. The remaining entries are objects.
    std::size_t m_commandCount;
    QString m_whenEmpty;
    QLineEdit *m_words;
    QListWidget *m_list;
    QLabel *m_nothing;
};

/// True when the title contains every word, in any order.
[[nodiscard]] bool hasAllWords(const QString &title, const QString &words);

/// Returns every enabled action of the menus and their submenus as `Menu: Action`.
[[nodiscard]] std::vector<PaletteCommand> commandsOf(const QList<QAction *> &menus);
/// Returns the enabled buttons of `page` as `name: Button`.
[[nodiscard]] std::vector<PaletteCommand> commandsIn(QWidget &page, const QString &name);

} // namespace sb::console
