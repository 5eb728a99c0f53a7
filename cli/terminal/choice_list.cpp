#include "cli/terminal/choice_list.h"

#include "cli/terminal/output.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/process/terminal.h"
#include "shared/process/terminal_modes.h"

#include <algorithm>

#include <QStringDecoder>
#include <QTextBoundaryFinder>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

enum class Key { Up, Down, Enter, Erase, EraseAll, End, Text, None };

/// Reads keys from the terminal and decodes them.
class Keyboard
{
public:
    /// Returns true if a key was pressed within that time.
    static bool isPressed(int milliseconds)
    {
        return process::isKeyWaiting(process::standardInput, milliseconds);
    }

    Key next()
    {
        char byte = 0;
        if (!read(byte) || byte == 0x04)
            return Key::End;
        switch (byte) {
        case '\r':
        case '\n':
            return Key::Enter;
        case '\b':
        case 0x7f:
            return Key::Erase;
        case 0x15: // Ctrl+U
            return Key::EraseAll;
        case 0x10: // Ctrl+P
            return Key::Up;
        case 0x0e: // Ctrl+N
            return Key::Down;
        case 0x1b:
            return sequence();
        default:
            break;
        }
        if (static_cast<unsigned char>(byte) < 0x20)
            return Key::None;
        m_text = m_decoder(QByteArrayView(&byte, 1));
        return m_text.isEmpty() ? Key::None : Key::Text;
    }

    /// The character that was typed, after next() returned Key::Text.
    [[nodiscard]] const QString &text() const { return m_text; }

private:
    static bool read(char &byte) { return process::readByte(process::standardInput, byte); }

    /// Reads the rest of an escape sequence. If nothing follows, the user pressed Esc.
    static Key sequence()
    {
        constexpr int sequenceTime = 50;
        if (!isPressed(sequenceTime))
            return Key::EraseAll;
        char byte = 0;
        if (!read(byte) || (byte != '[' && byte != 'O'))
            return Key::None;
        // Skip the parameters, which precede the final byte.
        while (read(byte) && byte < '@') {
        }
        return byte == 'A' ? Key::Up : byte == 'B' ? Key::Down : Key::None;
    }

    QStringDecoder m_decoder{QStringDecoder::Utf8};
    QString m_text;
};

class OpenList
{
public:
    explicit OpenList(const ChoiceList &list) : m_list(list) { search(); }

    std::optional<Choice> run()
    {
        for (;;) {
            draw();
            if (!m_isCurrent && !Keyboard::isPressed(0)) {
                search();
                continue;
            }
            switch (m_keyboard.next()) {
            case Key::Up:
                m_selected = std::max<std::size_t>(m_selected, 1) - 1;
                break;
            case Key::Down:
                m_selected = std::min(m_selected + 1, std::max<std::size_t>(choiceCount(), 1) - 1);
                break;
            case Key::Text:
                setTyped(m_typed + m_keyboard.text());
                break;
            case Key::Erase: {
                QTextBoundaryFinder characters(QTextBoundaryFinder::Grapheme, m_typed);
                characters.toEnd();
                setTyped(m_typed.first(std::max<qsizetype>(characters.toPreviousBoundary(), 0)));
                break;
            }
            case Key::EraseAll:
                setTyped({});
                break;
            case Key::Enter:
                if (!m_isCurrent)
                    search();
                if (choiceCount() > 0)
                    return finish();
                break;
            case Key::End:
                (void)writeOutput("\r\n\x1b[J");
                return std::nullopt;
            case Key::None:
                break;
            }
        }
    }

private:
    void setTyped(const QString &text)
    {
        m_typed = text;
        m_selected = 0;
        // Typing a number selects that row of the unfiltered list.
        bool isNumber = false;
        const uint number = text.toUInt(&isNumber);
        const bool isRow = isNumber && number >= 1 && m_words.isEmpty() && number <= m_found.size();
        if (isRow)
            m_selected = number - 1;
        const QString words = isRow ? QString() : text.simplified();
        m_isCurrent = m_isCurrent && words == m_words;
        m_words = words;
        if (!m_list.find && !m_isCurrent)
            search();
    }

    void search()
    {
        m_isCurrent = true;
        m_found.clear();
        if (m_list.find) {
            FoundRows found = m_list.find(m_words);
            m_hasMore = found.hasMore;
            for (std::size_t row = 0; row < found.rows.size(); ++row)
                m_found.push_back({row, std::move(found.rows[row])});
            return;
        }
        const QStringList words = m_words.toCaseFolded().split(u' ', Qt::SkipEmptyParts);
        for (std::size_t row = 0; row < m_list.rows.size(); ++row) {
            const QString text = m_list.rows[row].join(u' ').toCaseFolded();
            if (std::all_of(words.begin(), words.end(),
                            [&](const QString &word) { return text.contains(word); }))
                m_found.push_back({row, m_list.rows[row]});
        }
    }

    [[nodiscard]] bool offersTyped() const
    {
        return !m_list.typedAnswerLabel.isEmpty() && !m_words.isEmpty();
    }

    /// Counts the matching rows, plus a final one for the typed text if it's offered.
    [[nodiscard]] std::size_t choiceCount() const
    {
        return m_found.size() + (offersTyped() ? 1 : 0);
    }

    [[nodiscard]] static std::size_t visibleRows()
    {
        constexpr int maxRows = 10;
        // Reserve lines for the question, the titles, the typed text and the line below the list.
        constexpr int otherLines = 4;
        const int rows = process::terminalSize().rows;
        return static_cast<std::size_t>(rows > 0 ? std::clamp(rows - otherLines, 1, maxRows)
                                                 : maxRows);
    }

    QStringList lines(int width)
    {
        const std::size_t room = visibleRows();
        m_first = std::clamp(m_first, m_selected < room ? 0 : m_selected - room + 1, m_selected);
        const std::size_t end = std::min(m_first + room, m_found.size());
        std::vector<QStringList> shown;
        for (std::size_t at = m_first; at < end; ++at)
            shown.push_back(QStringList{QString::number(at + 1)} + m_found[at].cells);
        std::vector<TableColumn> columns{{.cut = Cut::Never}};
        columns.append_range(m_list.columns);
        constexpr int markWidth = 2;
        QStringList lines = fittedTable(std::move(columns), shown, width - markWidth).split(u'\n');
        lines.removeLast();
        if (end == m_first || lines.first().trimmed().isEmpty())
            lines.removeFirst();
        const qsizetype titles = lines.size() - static_cast<qsizetype>(end - m_first);
        if (end == m_found.size() && offersTyped())
            lines.append(
                cutAtEnd(terminalSafe(m_list.typedAnswerLabel.arg(m_typed)), width - markWidth));
        if (choiceCount() == 0)
            lines.append(m_words.isEmpty() ? m_list.emptyText : u"No matches."_s);
        else if (end < m_found.size() || m_hasMore)
            lines.append(u"… Type to search."_s);
        for (qsizetype at = 0; at < lines.size(); ++at) {
            const bool isSelected =
                choiceCount() > 0 && at == titles + static_cast<qsizetype>(m_selected - m_first);
            lines[at].prepend(isSelected ? u"> "_s : u"  "_s);
        }
        return lines;
    }

    /// Draws the list below the question, and leaves the cursor after the typed text.
    void draw()
    {
        const int width = terminalWidth().value_or(80);
        const QString question = m_list.question + u' ';
        const QString typed =
            cutAtStart(terminalSafe(m_typed), std::max(1, width - cellsOf(question) - 1));
        const QStringList below = lines(width);
        (void)writeOutput((u"\r\x1b[J"_s + question + typed + u"\r\n"_s + below.join(u"\r\n"_s) +
                           u"\x1b[%1A\r\x1b[%2C"_s.arg(below.size()).arg(cellsOf(question + typed)))
                              .toUtf8());
    }

    Choice finish()
    {
        const bool isRow = m_selected < m_found.size();
        const QString text = isRow ? m_found[m_selected].cells.first() : m_typed.trimmed();
        (void)writeOutput(
            (u"\r\x1b[J"_s + m_list.question + u' ' + terminalSafe(text) + u"\r\n"_s).toUtf8());
        return {.row = isRow ? std::optional(m_found[m_selected].row) : std::nullopt, .text = text};
    }

    struct FoundRow
    {
        std::size_t row = 0;
        QStringList cells = {};
    };

    const ChoiceList &m_list;
    Keyboard m_keyboard;
    QString m_typed;
    /// The search text. This is the typed text, or empty if that is a row number.
    QString m_words;
    std::vector<FoundRow> m_found;
    /// Whether the server has more rows than m_found.
    bool m_hasMore = false;
    /// Whether m_found is up to date with m_words.
    bool m_isCurrent = false;
    /// Index into m_found. One past the end selects the typed text.
    std::size_t m_selected = 0;
    /// The first visible row.
    std::size_t m_first = 0;
};

} // namespace

std::optional<Choice> choose(const ChoiceList &list)
{
    const process::TerminalModes modes(process::standardInput, process::TerminalModes::Input::Keys);
    return OpenList(list).run();
}

} // namespace sb::cli
