// Windows has access control lists instead of modes. A private file's list names only the user and
// the system, and inherits nothing from its directory.
#include "shared/core/private_file.h"

#include <algorithm>
#include <array>
#include <memory>

#include <QDir>
#include <QFileInfo>
#include <qt_windows.h>
// These headers depend on the one above.
#include <aclapi.h>
#include <sddl.h>

namespace sb::core {

using namespace Qt::StringLiterals;

namespace {

using LocalMemory = std::unique_ptr<void, decltype(&::LocalFree)>;
using Handle = std::unique_ptr<void, decltype(&::CloseHandle)>;

QString shown(const QString &path)
{
    return QDir::toNativeSeparators(path);
}

std::wstring nameOf(const QString &path)
{
    return shown(path).toStdWString();
}

Failure systemFailure(const QString &what, const QString &path, DWORD error = ::GetLastError())
{
    return failure(
        ErrorCode::Unavailable,
        u"%1 cannot be %2: %3"_s.arg(shown(path), what, qt_error_string(static_cast<int>(error))));
}

Handle handleOf(HANDLE opened)
{
    return {opened == INVALID_HANDLE_VALUE ? nullptr : opened, &::CloseHandle};
}

/// Returns the security descriptor of private files and directories, or nullptr.
LocalMemory privateRights()
{
    HANDLE opened = nullptr;
    ::OpenProcessToken(::GetCurrentProcess(), TOKEN_QUERY, &opened);
    const Handle token = handleOf(opened);

    struct
    {
        TOKEN_USER facts;
        std::array<char, SECURITY_MAX_SID_SIZE> roomForSid;
    } user = {};

    DWORD size = 0;
    wchar_t *sid = nullptr;
    PSECURITY_DESCRIPTOR rights = nullptr;
    if (token && ::GetTokenInformation(token.get(), TokenUser, &user, sizeof user, &size) &&
        ::ConvertSidToStringSidW(user.facts.User.Sid, &sid)) {
        const LocalMemory owned(sid, &::LocalFree);
        const std::wstring text = L"D:P(A;OICI;FA;;;" + std::wstring(sid) + L")(A;OICI;FA;;;SY)";
        ::ConvertStringSecurityDescriptorToSecurityDescriptorW(text.c_str(), SDDL_REVISION_1,
                                                               &rights, nullptr);
    }
    return {rights, &::LocalFree};
}

bool isForAllUsers(PSID sid)
{
    constexpr std::array groups{WinWorldSid, WinAuthenticatedUserSid, WinBuiltinUsersSid,
                                WinInteractiveSid};
    return std::ranges::any_of(groups, [sid](auto group) { return ::IsWellKnownSid(sid, group); });
}

/// Rejects a file that all users can read or write. Access for individual users and other groups is
/// allowed, like a file's group on Linux.
Result<void> checkRights(HANDLE file, const QString &path)
{
    PACL list = nullptr;
    PSECURITY_DESCRIPTOR rights = nullptr;
    if (const DWORD error = ::GetSecurityInfo(file, SE_FILE_OBJECT, DACL_SECURITY_INFORMATION,
                                              nullptr, nullptr, &list, nullptr, &rights))
        return systemFailure(u"read"_s, path, error);
    const LocalMemory owned(rights, &::LocalFree);
    constexpr ACCESS_MASK content =
        FILE_READ_DATA | FILE_WRITE_DATA | GENERIC_READ | GENERIC_WRITE | GENERIC_ALL;
    // A missing list gives everyone full access.
    bool isOpen = list == nullptr;
    void *entry = nullptr;
    for (DWORD at = 0; !isOpen && ::GetAce(list, at, &entry); ++at) {
        auto *allowed = static_cast<ACCESS_ALLOWED_ACE *>(entry);
        isOpen = allowed->Header.AceType == ACCESS_ALLOWED_ACE_TYPE &&
                 (allowed->Mask & content) != 0 && isForAllUsers(&allowed->SidStart);
    }
    if (isOpen)
        return failure(ErrorCode::Forbidden,
                       u"%1 can be read or changed by other users. Remove their permissions under "
                       u"Properties > Security."_s.arg(shown(path)));
    return {};
}

/// A temporary file next to `path`. It's deleted on destruction unless it has replaced `path`.
class ReplacementFile
{
public:
    explicit ReplacementFile(const QString &path)
        : m_path(path), m_name(nameOf(path + u".new.%1"_s.arg(::GetCurrentProcessId())))
    {}

    ~ReplacementFile()
    {
        m_file.reset();
        ::DeleteFileW(m_name.c_str());
    }

    Q_DISABLE_COPY_MOVE(ReplacementFile)

    Result<void> write(QByteArrayView content)
    {
        const auto noFile = [this] {
            return failure(ErrorCode::Unavailable,
                           u"%1 is not a regular file."_s.arg(shown(m_path)));
        };
        if (const QFileInfo there(m_path); there.isSymbolicLink() || there.isDir())
            return noFile();
        ::DeleteFileW(m_name.c_str());
        const LocalMemory rights = privateRights();
        if (!rights)
            return systemFailure(u"protected"_s, m_path);
        SECURITY_ATTRIBUTES attributes{sizeof attributes, rights.get(), FALSE};
        m_file = handleOf(::CreateFileW(m_name.c_str(), GENERIC_WRITE, 0, &attributes, CREATE_NEW,
                                        FILE_ATTRIBUTE_NORMAL, nullptr));
        if (!m_file)
            return systemFailure(u"created"_s, m_path);
        // Check the file type, because names such as NUL and CON refer to devices in every
        // directory.
        if (::GetFileType(m_file.get()) != FILE_TYPE_DISK)
            return noFile();
        DWORD written = 0;
        if (!::WriteFile(m_file.get(), content.data(), static_cast<DWORD>(content.size()), &written,
                         nullptr) ||
            !::FlushFileBuffers(m_file.get()))
            return systemFailure(u"written"_s, m_path);
        return {};
    }

    Result<void> reserve(qint64 bytes)
    {
        LARGE_INTEGER end = {};
        end.QuadPart = bytes;
        if (!::SetFilePointerEx(m_file.get(), end, nullptr, FILE_BEGIN) ||
            !::SetEndOfFile(m_file.get()))
            return systemFailure(u"stored"_s, m_path);
        return {};
    }

    Result<void> replace()
    {
        m_file.reset();
        if (!::MoveFileExW(m_name.c_str(), nameOf(m_path).c_str(),
                           MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH))
            return systemFailure(u"replaced"_s, m_path);
        return {};
    }

private:
    QString m_path;
    std::wstring m_name;
    Handle m_file = handleOf(nullptr);
};

} // namespace

Result<void> probePrivateFile(const QString &path, qint64 bytes)
{
    ReplacementFile file(path);
    if (auto written = file.write(""); !written)
        return written;
    return file.reserve(bytes);
}

Result<void> writePrivateFile(const QString &path, QByteArrayView content)
{
    ReplacementFile file(path);
    if (auto written = file.write(content); !written)
        return written;
    return file.replace();
}

Result<SecretBytes> readPrivateFile(const QString &path)
{
    const std::wstring name = nameOf(path);
    // FILE_FLAG_BACKUP_SEMANTICS lets us open directories too, so that we can report a specific
    // error for them.
    const Handle file =
        handleOf(::CreateFileW(name.c_str(), GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_DELETE,
                               nullptr, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS, nullptr));
    if (!file) {
        const DWORD error = ::GetLastError();
        if (error == ERROR_FILE_NOT_FOUND || error == ERROR_PATH_NOT_FOUND)
            return failure(ErrorCode::NotFound, u"The file %1 does not exist."_s.arg(shown(path)));
        return systemFailure(u"read"_s, path, error);
    }
    if (::GetFileType(file.get()) != FILE_TYPE_DISK || QFileInfo(path).isDir())
        return failure(ErrorCode::Unavailable, u"%1 is not a file."_s.arg(shown(path)));
    if (const auto allowed = checkRights(file.get(), path); !allowed)
        return failure(allowed);
    LARGE_INTEGER size = {};
    if (!::GetFileSizeEx(file.get(), &size))
        return systemFailure(u"read"_s, path);
    if (size.QuadPart > 1024 * 1024)
        return failure(ErrorCode::Unavailable, u"%1 is larger than 1 MiB."_s.arg(shown(path)));
    SecretBytes content(size.LowPart);
    DWORD got = 0;
    if (!content.isEmpty() && !::ReadFile(file.get(), content.data(), size.LowPart, &got, nullptr))
        return systemFailure(u"read"_s, path);
    return SecretBytes::copyOf(content.span().first(got));
}

Result<void> makePrivateDirectory(const QString &path)
{
    const std::wstring name = nameOf(path);
    if (!::CreateDirectoryW(name.c_str(), nullptr) && ::GetLastError() != ERROR_ALREADY_EXISTS)
        return systemFailure(u"created"_s, path);
    const LocalMemory rights = privateRights();
    if (!rights || !::SetFileSecurityW(name.c_str(), DACL_SECURITY_INFORMATION, rights.get()))
        return systemFailure(u"protected"_s, path);
    return {};
}

} // namespace sb::core
